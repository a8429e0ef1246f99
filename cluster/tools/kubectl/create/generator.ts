import type { KubernetesObject, PatchType } from "@reconcile/api";
import { messageOf } from "@/lib/contract/message-of";
import { applyPatch } from "@/labs/world/apiserver/apply-patch";
import { isMap } from "@/labs/world/patch/strategic";
import { parseChoiceFlag, type Command, type Invocation } from "../command";
import { rethrowWithPrefix } from "../errors";
import { manifestTarget } from "../targets";
import { copyOf, create, jsonPatch, mergePatch, report, strategicPatch, writing } from "../writes";

export interface Generator {
  readonly apiVersion: string;
  readonly kind: string;
  readonly summary?: Command["summary"];
  /** What follows NAME. */
  readonly usage?: string;
  readonly flags?: string;
  /** The prefix that real kubectl puts before the server's error. */
  readonly failure?: string;
  /** The object, apart from its type and name. */
  fields?(call: Invocation, name: string): object | Promise<object>;
}

export const intOrString = (text: string | undefined) =>
  /^\d+$/.test(text ?? "") ? Number(text) : text;

export function onlyName({ args }: Invocation): string {
  if (args.length !== 1) throw new Error(`exactly one NAME is required, got ${args.length}`);
  return args[0]!;
}

export async function createObject(
  call: Invocation,
  object: KubernetesObject,
  verb = "created",
): Promise<void> {
  report(call, await create(call, await manifestTarget(call, object)), verb);
}

const overrideTypes = new Map([
  ["merge", mergePatch],
  ["strategic", strategicPatch],
  ["json", jsonPatch],
]);

/** Applies the patch in `--overrides`, for the commands that have this flag. */
export function applyOverrides(call: Invocation, object: KubernetesObject): KubernetesObject {
  const text = call.flag("overrides");
  if (!text) return object;
  const type = parseChoiceFlag(call, "override-type", overrideTypes) as PatchType;
  try {
    const patch: unknown = JSON.parse(text);
    if (type === jsonPatch ? !Array.isArray(patch) : !isMap(patch))
      throw new Error(`expected a JSON ${type === jsonPatch ? "array" : "object"}`);
    return applyPatch(copyOf(object), type, patch, { group: "", resource: "" });
  } catch (error) {
    throw new Error(`Invalid JSON Patch in --overrides: ${messageOf(error)}`, { cause: error });
  }
}

/** A command that builds one object from its flags. */
export function generator({
  apiVersion,
  kind,
  summary,
  usage = "",
  flags = "",
  failure,
  fields,
}: Generator): Command {
  return {
    summary: summary ?? {
      en: `Create ${/^[AEIOU]/.test(kind) ? "an" : "a"} ${kind}`,
      zh: `创建 ${kind}`,
    },
    usage: `NAME ${usage}`,
    flags: `${flags} ${writing}`,
    async run(call) {
      const name = onlyName(call);
      const generated: KubernetesObject = (await fields?.(call, name)) ?? {};
      const object = { apiVersion, kind, ...generated, metadata: { ...generated.metadata, name } };
      const created = createObject(call, applyOverrides(call, object));
      await (failure ? created.catch(rethrowWithPrefix(failure)) : created);
    },
  };
}
