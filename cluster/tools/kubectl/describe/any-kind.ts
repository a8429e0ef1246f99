/** Describes an object whose kind has no describer of its own, such as a custom resource. */
import type { KubernetesObject } from "@reconcile/api";
import { isMap } from "@/labs/world/patch/strategic";
import type { Invocation } from "../command";
import { formatFields, yamlBlock, type Fields } from "./fields";

const acronyms = ["API", "URL", "UID", "OSB", "GUID"];

/** These fields of `metadata` are at the top of every description, or never shown. */
const omittedMetadata = ["name", "namespace", "labels", "annotations", "managedFields"];

/** Turns `observedGeneration` into `Observed Generation`. A key such as `example.com/gpu` stays as it is. */
function labelOf(key: string): string {
  if (/[^\p{L}-]/u.test(key)) return key;

  const words = key.match(/\p{Lu}+(?!\p{Ll})|\p{Lu}?[^\p{Lu}-]+|-+/gu) ?? [];
  const capitalize = (word: string) =>
    acronyms.includes(word.toUpperCase())
      ? word.toUpperCase()
      : word.charAt(0).toUpperCase() + word.slice(1);

  return words.map(capitalize).join(" ");
}

function fieldsOf(call: Invocation, map: object): Fields {
  const entries = Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1));

  return Object.fromEntries(entries.map(([key, value]) => [labelOf(key), valueOf(call, value)]));
}

function valueOf(call: Invocation, value: unknown): Fields[string] {
  if (isMap(value)) return fieldsOf(call, value);
  if (!Array.isArray(value)) return value === null ? "<nil>" : String(value);

  if (value.length === 0) return [];

  const items = value.map((item) =>
    isMap(item) ? formatFields(call, fieldsOf(call, item)) : String(item),
  );
  return ["", ...items].join("\n");
}

/** Shows everything but the metadata, and keeps the keys as they are. */
export const describeAsYaml = ({
  metadata: _metadata,
  kind: _kind,
  apiVersion: _apiVersion,
  ...rest
}: KubernetesObject): Fields =>
  Object.fromEntries(
    Object.entries(rest).map(([name, value]) => [
      name.replace(/^./, (first) => first.toUpperCase()),
      typeof value === "object" ? yamlBlock(value) : String(value),
    ]),
  );

export function describeAnyKind(object: KubernetesObject, call: Invocation): Fields {
  if (call.oldBehaviors.describeOmitsState) return describeAsYaml(object);

  const metadata = Object.entries(object.metadata ?? {}).filter(
    ([key]) => !omittedMetadata.includes(key),
  );

  return fieldsOf(call, { ...object, metadata: Object.fromEntries(metadata) });
}
