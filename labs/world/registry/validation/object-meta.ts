import { fieldInvalid, isDNS1123Subdomain, type FieldError, type ObjectMeta } from "@reconcile/api";
import { metadataProblems } from "../../apiserver/object-meta";

/** Says what is wrong with a name, as `isDNS1123Label` does. */
export type NameRule = (name: string) => readonly string[];

export function validateObjectMeta(
  metadata: ObjectMeta = {},
  rule: NameRule = isDNS1123Subdomain,
): FieldError[] {
  const { name, ...rest } = metadata;
  return [
    ...(name ? rule(name) : []).map((problem) => fieldInvalid("metadata.name", name, problem)),
    ...metadataProblems({ metadata: rest }),
  ];
}
