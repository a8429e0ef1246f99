import { deepStrictEqual } from "node:assert";
import { rpcCodeOf } from "@/labs/api";
import { ControllerServer } from "@/labs/csi/solution/controller";
import { IdentityServer } from "@/labs/csi/solution/identity";
import { NodeServer } from "@/labs/csi/solution/node";
import { DiskCloud } from "@/labs/world/storage/disk-cloud";
import { StorageNode } from "@/labs/world/storage/storage-node";
import type { Json } from "@/lib/sim";
import { ManualClock } from "@/lib/sim/manual-clock";
import { excepted } from "../exceptions";
import { Fields } from "../fields";
import type { Adapter } from "../types";

type Message = Readonly<Record<string, Json | undefined>>;
type Method = (request: unknown) => Promise<unknown>;

/** As protobuf has them: a text that is not set is "", a flag false, a list empty. */
const unset = {
  name: "",
  nodeId: "",
  snapshotId: "",
  sourceVolumeId: "",
  stagingTargetPath: "",
  targetPath: "",
  volumeId: "",
  volumePath: "",
  readonly: false,
  volumeCapabilities: [],
};
/** Maps whose keys are data, and no fields of a message. */
const maps = ["parameters", "mutable_parameters", "secrets", "volume_context", "publish_context"];

/** Traces of CSI calls, to the reference on one node. */
export const csiContract: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  if (fields.has("from")) fields.string("from");
  if (fields.string("op") !== "csiTrace") fields.unknown("op");
  const driver = new Driver();
  const needs = fields.has("needs") ? fields.strings("needs") : [];
  const offered = await driver.capabilities();
  const steps = fields.list("steps");
  fields.finish();
  if (needs.some((capability) => !offered.has(capability))) return excepted("csi:capability");
  for (const step of steps) await driver.step(step);
};

class Driver {
  readonly #services: readonly object[];
  readonly #node: StorageNode;
  /** `$name` of the case, to its value. */
  readonly #saved = new Map([
    ["STAGING", "/staging"],
    ["TARGET", "/target"],
  ]);

  constructor() {
    const cloud = new DiskCloud(new ManualClock());
    this.#node = new StorageNode(cloud, "node-1");
    for (const folder of this.#saved.values()) void this.#node.makeDir(folder);
    this.#services = [
      new IdentityServer(),
      new ControllerServer(cloud),
      new NodeServer(this.#node, this.#node.name),
    ];
  }

  async capabilities(): Promise<Set<string>> {
    const names = async (call: string, prefix: string) => {
      const answer = (await this.#call(call, {})) as {
        readonly capabilities: readonly { readonly rpc: { readonly type: string } }[];
      };
      return answer.capabilities.map(({ rpc }) => prefix + rpc.type);
    };
    return new Set([
      ...(await names("ControllerGetCapabilities", "")),
      ...(await names("NodeGetCapabilities", "node:")),
    ]);
  }

  async step(step: Fields): Promise<void> {
    if (step.has("pathExists") || step.string("call") === "pathExists") return this.#path(step);
    const call = step.string("call");
    const request = this.#filled(step.has("request") ? step.json("request") : {}) as Message;
    let code = "OK";
    let answer: Json = {};
    try {
      answer = toSpec(((await this.#call(call, request)) ?? {}) as Json);
    } catch (error) {
      code = rpcCodeOf(error);
      if (code === "UNKNOWN") throw error;
    }
    step.equal(code, step.string("code"), `the code of ${call}`);
    if (step.has("save")) {
      for (const [name, path] of Object.entries(step.json<Record<string, string>>("save")))
        this.#saved.set(name, String(at(answer, path)));
    }
    if (step.has("expect")) {
      for (const [path, test, value] of step.json<[string, string, Json?][]>("expect"))
        this.#check(step, answer, path, test, this.#filled(value ?? null));
    }
    step.finish();
  }

  #call(call: string, request: Message): Promise<unknown> {
    const name = call.charAt(0).toLowerCase() + call.slice(1);
    const service = this.#services.find((each) => name in each) as
      Readonly<Record<string, Method>> | undefined;
    if (service === undefined) throw new Error(`unknown call ${call}`);
    return service[name]!({ ...unset, ...(fromSpec(request) as object) });
  }

  /** No call: whether a file or folder is there. */
  #path(step: Fields): void {
    if (step.has("call")) step.string("call");
    const request = step.has("request") ? step.object("request") : step;
    const path = String(this.#filled(request.string(request.has("path") ? "path" : "pathExists")));
    step.equal(this.#node.exists(path), step.boolean("result"), `whether ${path} exists`);
    step.finish();
  }

  #check(step: Fields, answer: Json, path: string, test: string, expected: Json): void {
    const actual = at(answer, path);
    const what = `${path} of the answer`;
    const isEmpty =
      actual === undefined ||
      actual === null ||
      actual === "" ||
      (typeof actual === "object" && Object.keys(actual).length === 0);
    switch (test) {
      case "eq":
        return step.equal(String(actual), String(expected), what);
      case "empty":
      case "nonEmpty":
        return step.equal(isEmpty, test === "empty", `whether ${what} is empty`);
      case "nonEmptyIfConfirmed":
        if (at(answer, "confirmed") === undefined) return;
        return step.equal(isEmpty, false, `whether ${what} is empty`);
      case "length":
        return step.equal(
          ((actual ?? []) as readonly Json[]).length,
          expected,
          `length of ${what}`,
        );
      case "gteOrZero":
        return step.equal(!actual || Number(actual) >= Number(expected), true, `${what} is enough`);
      case "matches":
        return step.equal(new RegExp(String(expected)).test(String(actual)), true, what);
      case "contains":
        return step.equal(
          (actual as readonly Json[]).some((item) => isSame(item, expected)),
          true,
          what,
        );
      default:
        throw new Error(`unknown test ${test}`);
    }
  }

  /** `$name`, also as the beginning of a path. */
  #filled(value: Json): Json {
    if (typeof value === "string")
      return value.replace(/^\$(\w+)/, (whole, name: string) => this.#saved.get(name) ?? whole);
    if (Array.isArray(value)) return value.map((each: Json) => this.#filled(each));
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [key, this.#filled(each as Json)]),
    );
  }
}

function at(value: Json | undefined, path: string): Json | undefined {
  return path
    .split(".")
    .reduce<Json | undefined>((found, key) => (found as Message | undefined)?.[key], value);
}

function isSame(a: Json, b: Json): boolean {
  try {
    deepStrictEqual(a, b);
    return true;
  } catch {
    return false;
  }
}

const fromSpec = (value: Json) =>
  renamed(value, (key) => key.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase()));
const toSpec = (value: Json) =>
  renamed(value, (key) => key.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`));

/** The specification's names of fields are TypeScript's in another spelling. Bytes may be texts, since they fit no double in JSON. */
function renamed(value: Json, rename: (key: string) => string): Json {
  if (Array.isArray(value)) return value.map((each: Json) => renamed(each, rename));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each = null]) => {
      if (maps.includes(key)) return [rename(key), each];
      if (key.endsWith("_bytes")) return [rename(key), Number(each)];
      return [rename(key), renamed(each, rename)];
    }),
  );
}
