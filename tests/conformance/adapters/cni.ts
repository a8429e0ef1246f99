import { CNIError, type CNIArgs, type CNIAttachment, type Json } from "@/labs/api";
import { checkContainerID, checkInterfaceName, checkNetworkName } from "@/labs/cni/solution/names";
import { loadNetwork, parseNetwork } from "@/labs/cni/solution/network_config";
import { convertResult } from "@/labs/cni/solution/results";
import { NetworkRuntime, type Attachment } from "@/labs/cni/solution/runtime";
import { isAtLeast } from "@/labs/cni/solution/versions";
import { MemoryFolder } from "@/labs/world/network/folder";
import { Fields } from "../fields";
import type { Adapter } from "../types";

type JsonObject = { readonly [key: string]: Json };

/** What a runtime does with configurations, plugins and their results. */
export const cni: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  if (fields.has("from")) fields.string("from");
  const op = fields.string("op");
  switch (op) {
    case "loadNetwork": {
      const files = Object.entries(fields.json<JsonObject>("files")).map(([name, content]) => [
        name,
        typeof content === "string" ? content : JSON.stringify(content),
      ]);
      const name = fields.string("network");
      answer(fields, () => loadNetwork(Object.fromEntries(files) as Record<string, string>, name));
      break;
    }
    case "parseList": {
      const text = JSON.stringify(fields.json("config"));
      answer(fields, () => parseNetwork(text));
      break;
    }
    case "convertResult": {
      const result = {
        ...fields.json<JsonObject>("result"),
        cniVersion: fields.string("fromVersion"),
      };
      const version = fields.string("toVersion");
      answer(fields, () => convertResult(result, version));
      break;
    }
    case "compareVersions": {
      const a = fields.string("a");
      const b = fields.string("b");
      answer(fields, () => isAtLeast(a, b));
      break;
    }
    case "checkContainerID":
    case "checkNetworkName":
    case "checkInterfaceName": {
      const check = { checkContainerID, checkNetworkName, checkInterfaceName }[op];
      const error = check(fields.string("value"));
      const expected = fields.isNil("expected") ? null : fields.value("expected");
      fields.equal(error === undefined ? null : { code: error.code }, expected, op);
      break;
    }
    case "attachmentTrace":
      await trace(fields);
      break;
    default:
      fields.unknown("op");
  }
  fields.finish();
};

/** Compares what a function returns, or that it throws. */
function answer(fields: Fields, run: () => unknown): void {
  if (fields.has("error") && fields.boolean("error")) {
    fields.failure(run, "the answer");
    return;
  }
  fields.equal(plain(run()), withoutEmptyDns(fields.value("expected")), "the answer");
}

/** Steps on one network, and every plugin that they run. */
async function trace(fields: Fields): Promise<void> {
  const network = parseNetwork(JSON.stringify(fields.json("config")));
  const cache = new MemoryFolder();
  for (const step of fields.list("steps")) {
    const calls: Json[] = [];
    const answers = step.json<JsonObject>("plugins");
    const runtime = new NetworkRuntime(
      {
        has: (type) => !type.startsWith("missing"),
        run: async (command, args, config) => {
          const { containerID, ifName } = args;
          calls.push(plain({ command, plugin: config.type, containerID, ifName, stdin: config }));
          const result = answers[config.type] as { readonly error?: number } | undefined;
          if (result?.error !== undefined) throw new CNIError(result.error, "the plugin fails");
          return result;
        },
      },
      cache,
    );
    const { error, result } = await play(step, runtime, network);
    const expected = step.object("expect");
    const wanted = expected.value("calls") as Json[];
    expected.equal(calls.map(cleaned), wanted.map(cleaned), "the calls");
    expected.equal(error !== undefined, expected.boolean("error"), `an error (${String(error)})`);
    if (expected.has("result"))
      expected.equal(plain(result), withoutEmptyDns(expected.value("result")), "the result");
    expected.finish();
    step.finish();
  }
}

async function play(
  step: Fields,
  runtime: NetworkRuntime,
  network: ReturnType<typeof parseNetwork>,
): Promise<{ readonly error?: unknown; readonly result?: unknown }> {
  const action = step.string("do");
  try {
    switch (action) {
      case "add":
        return { result: await runtime.add(network, attachmentOf(step)) };
      case "check":
        return { result: await runtime.check(network, attachmentOf(step)) };
      case "del":
        return { result: await runtime.del(network, attachmentOf(step)) };
      case "status":
        return { result: await runtime.status(network) };
      case "gc": {
        const valid = step.has("validAttachments")
          ? step.json<readonly CNIAttachment[]>("validAttachments")
          : [];
        return { result: await runtime.gc(network, valid) };
      }
    }
  } catch (error) {
    return { error };
  }
  return step.unknown("do");
}

function attachmentOf(step: Fields): Attachment {
  const args: CNIArgs = {
    containerID: step.string("containerID"),
    ifName: step.string("ifName"),
    netns: step.string("netns"),
  };
  return step.has("capabilityArgs")
    ? { ...args, capabilityArgs: step.json<JsonObject>("capabilityArgs") }
    : args;
}

/** A call without what the specification and the library see differently. */
function cleaned(call: Json): Json {
  const { stdin, ...rest } = call as JsonObject & { readonly stdin: JsonObject };
  const config = Object.entries(stdin).filter(([key, value]) => {
    const empty = typeof value === "object" && value !== null && Object.keys(value).length === 0;
    return key !== "capabilities" && !(empty && ["runtimeConfig", "dns"].includes(key));
  });
  return { ...rest, stdin: Object.fromEntries(config) };
}

/** As it looks in JSON: without what is undefined. */
function plain(value: unknown): Json {
  return JSON.parse(JSON.stringify(value ?? null)) as Json;
}

function withoutEmptyDns(value: Json): Json {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  const { dns, ...rest } = value as JsonObject;
  return dns === undefined || Object.keys(dns as object).length === 0 ? rest : value;
}
