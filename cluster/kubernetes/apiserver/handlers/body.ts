import { newBadRequest, newGenericServerResponse, StatusError } from "@reconcile/api";
import type { HttpRequest, KubernetesObject } from "@reconcile/api";
import { isMap } from "@/labs/world/patch/strategic";
import { messageOf } from "@/lib/contract/message-of";
import {
  isDeeperThan,
  maxDocumentDepth,
  maxObjectDepth,
  tooDeepMessage,
} from "@/cluster/basics/serializer/depth";
import { parseYaml } from "@/cluster/basics/serializer/yaml";
import { applyPatchType, mediaTypeOf } from "./options";

export interface Body {
  readonly object: KubernetesObject;
  /** What strict field validation objects to in the text. */
  readonly duplicates: readonly string[];
}

export const newUnsupportedMediaType = (accepted: readonly string[]): StatusError =>
  newGenericServerResponse({
    code: 415,
    verb: "",
    serverMessage: `the body of the request was in an unknown format - accepted media types include: ${accepted.join(", ")}`,
  });

/** Throws BadRequest if an object is nested too deeply. */
export function checkDepth(object: KubernetesObject): void {
  const own = { ...object, metadata: { ...object.metadata, managedFields: undefined } };
  if (isDeeperThan(maxObjectDepth, own) || isDeeperThan(maxDocumentDepth, object))
    throw newBadRequest(tooDeepMessage);
}

/** Throws BadRequest if a JSON text is nested too deeply to be parsed and patched. */
export function checkTextDepth(json: string): void {
  let depth = 0;
  for (const [token] of json.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]/g)) {
    if (token === "{" || token === "[") depth++;
    else if (token === "}" || token === "]") depth--;
    if (depth > maxDocumentDepth) throw newBadRequest(tooDeepMessage);
  }
}

/** The object in a create, an update or an apply. Throws BadRequest and UnsupportedMediaType. */
export function readBody(request: HttpRequest, kind: string): Body {
  const type = mediaTypeOf(request);
  const text = request.body ?? "";
  if (!["application/json", "application/yaml", applyPatchType].includes(type)) {
    throw newUnsupportedMediaType([
      "application/json",
      "application/yaml",
      "application/vnd.kubernetes.protobuf",
    ]);
  }
  try {
    const { object, duplicates } = parse(text, type !== "application/json");
    if (!isMap(object)) throw new Error("the body is not an object");
    checkDepth(object);
    return { object, duplicates };
  } catch (error) {
    if (error instanceof StatusError) throw error;
    throw newBadRequest(
      type === applyPatchType
        ? `error decoding YAML: ${messageOf(error)}`
        : `the object provided is unrecognized (must be of type ${kind}): ${messageOf(error)}`,
    );
  }
}

function parse(text: string, mayBeYaml: boolean): { object: unknown; duplicates: string[] } {
  try {
    return { object: JSON.parse(text), duplicates: duplicateFields(text) };
  } catch {
    // Engines word this differently, and a replay must print the same in all of them.
    if (!mayBeYaml)
      throw new Error("couldn't get version/kind; json parse error: the body is not valid JSON");
  }
  const duplicates: string[] = [];
  const onDuplicate = (key: string, line: number) =>
    duplicates.push(`line ${line}: key "${key}" already set in map`);
  return { object: parseYaml(text, { onDuplicate }), duplicates };
}

/** `JSON.parse` keeps the last of two equal keys, and doesn't tell. */
function duplicateFields(json: string): string[] {
  const found: string[] = [];
  const open: { keys: Set<string>; step: string | number }[] = [];
  for (const [token, key] of json.matchAll(
    /("[^"\\]*(?:\\.[^"\\]*)*")\s*:|"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},]/g,
  )) {
    const inner = open.at(-1);
    if (token === "{" || token === "[")
      open.push({ keys: new Set(), step: token === "[" ? 0 : "" });
    else if (token === "}" || token === "]") open.pop();
    else if (token === "," && typeof inner?.step === "number") inner.step++;
    else if (key && inner) {
      inner.step = key.slice(1, -1);
      if (inner.keys.has(key)) {
        const path = open.map(({ step }) => (typeof step === "number" ? `[${step}]` : `.${step}`));
        found.push(`duplicate field "${path.join("").slice(1)}"`);
      }
      inner.keys.add(key);
    }
  }
  return found;
}
