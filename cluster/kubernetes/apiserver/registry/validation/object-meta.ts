// After apimachinery's pkg/api/validation/objectmeta.go.
import { isDNS1123Subdomain, isValidLabelValue } from "@reconcile/api";
import type { FieldError, ObjectMeta, OwnerReference } from "@reconcile/api";
import { errorsOf, type Field, type Rule } from "./field";
import { isQualifiedName } from "./formats";

export type NameRule = Rule;
type StringMap = Readonly<Record<string, string>>;

const maxAnnotationBytes = 256 * 1024;
const standardFinalizers = ["kubernetes", "orphan", "foregroundDeletion"];

export function checkLabels(labels: Field<StringMap>): void {
  for (const [key, value] of Object.entries(labels.value ?? {})) {
    labels.with(key).check(isQualifiedName);
    labels.with(value).check(isValidLabelValue);
  }
}

export function checkAnnotations(annotations: Field<StringMap>): void {
  let size = 0;
  for (const [key, value] of Object.entries(annotations.value ?? {})) {
    annotations.with(key).check(() => isQualifiedName(key.toLowerCase()));
    size += key.length + value.length;
  }
  if (size > maxAnnotationBytes) annotations.tooLong(maxAnnotationBytes);
}

/** Only a few finalizers may go without a domain. */
export const isStandardOrQualified: Rule = (name) =>
  name.includes("/") || standardFinalizers.includes(name)
    ? []
    : ["name is neither a standard finalizer name nor is it fully qualified"];

function checkOwnerReferences(references: Field<readonly OwnerReference[]>): void {
  let controller: string | undefined;
  for (const reference of references.value ?? []) {
    const { apiVersion = "", kind, name } = reference;
    const field = references.with(reference);
    if (!/^([^/]*\/)?[^/]+$/.test(apiVersion))
      field.at("apiVersion").invalid("version must not be empty");
    for (const key of ["kind", "name", "uid"] as const)
      if (!reference[key]) field.at(key).invalid("must not be empty");
    if (apiVersion === "v1" && kind === "Event")
      field.invalid("/v1, Kind=Event is disallowed from being an owner");
    if (!reference.controller) continue;
    if (controller && controller !== `${kind}/${name}`) {
      references.invalid(
        `Only one reference can have Controller set to true. Found "true" in references for ${controller} and ${kind}/${name}`,
      );
    }
    controller ??= `${kind}/${name}`;
  }
}

function checkFinalizers(finalizers: Field<readonly string[]>): void {
  const { value: names = [] } = finalizers;
  for (const name of names) finalizers.with(name).check(isQualifiedName);
  if (names.includes("orphan") && names.includes("foregroundDeletion"))
    finalizers.invalid("finalizer orphan and foregroundDeletion cannot be both set");
  for (const name of finalizers.items()) name.check(isStandardOrQualified);
}

export function validateObjectMeta(
  metadata: ObjectMeta | undefined,
  rule: NameRule = isDNS1123Subdomain,
): FieldError[] {
  return errorsOf(metadata, "metadata", (meta) => {
    // A prefix may end in a dash.
    meta.at("generateName").checkUnlessEmpty((prefix) => rule(prefix.replace(/.-$/, "a")));
    if (meta.at("name").require("name or generateName is required")) meta.at("name").check(rule);
    checkLabels(meta.at("labels"));
    checkAnnotations(meta.at("annotations"));
    checkOwnerReferences(meta.at("ownerReferences"));
    checkFinalizers(meta.at("finalizers"));
  });
}
