import {
  fieldForbidden,
  fieldInvalid,
  fieldRequired,
  isDNS1123Subdomain,
  type FieldError,
  type KubernetesObject,
  type ObjectMeta,
} from "@reconcile/api";

/** What only the server gives: a client can neither choose nor change it. */
const given = [
  "uid",
  "creationTimestamp",
  "resourceVersion",
  "deletionTimestamp",
  "deletionGracePeriodSeconds",
  "generation",
  "selfLink",
] as const;

const immutable = ["name", "namespace", ...given] as const;

/** Metadata as a client may send it for a new object. */
export function withoutGiven(metadata: ObjectMeta): ObjectMeta {
  const rest = { ...metadata };
  for (const name of given) delete rest[name];
  return rest;
}

/** Metadata that a client has changed, with what it cannot change as it was. */
export function withGivenOf(metadata: ObjectMeta, current: ObjectMeta): ObjectMeta {
  const result = withoutGiven(metadata);
  for (const name of immutable)
    if (current[name] !== undefined) (result as Record<string, unknown>)[name] = current[name];
  return result;
}

/** apimachinery pkg/api/validation/objectmeta.go, as far as labs get it wrong. */
export function metadataProblems({ metadata = {} }: KubernetesObject): FieldError[] {
  const { name = "", ownerReferences = [] } = metadata;
  const problems =
    name === ""
      ? []
      : isDNS1123Subdomain(name).map((problem) => fieldInvalid("metadata.name", name, problem));
  for (const [i, reference] of ownerReferences.entries()) {
    for (const field of ["apiVersion", "kind", "name", "uid"] as const) {
      if (!reference[field]) {
        problems.push(
          fieldRequired(`metadata.ownerReferences[${i}].${field}`, "must not be empty"),
        );
      }
    }
  }
  const [first, second] = ownerReferences.filter(({ controller }) => controller);
  if (first !== undefined && second !== undefined) {
    problems.push(
      fieldInvalid(
        "metadata.ownerReferences",
        ownerReferences,
        `Only one reference can have Controller set to true. Found "true" in references for ${first.kind}/${first.name} and ${second.kind}/${second.name}`,
      ),
    );
  }
  return problems;
}

/** An object on its way out can lose finalizers, and gets no new ones. */
export function metadataUpdateProblems(
  { metadata: { finalizers = [] } = {} }: KubernetesObject,
  { metadata: old = {} }: KubernetesObject,
): FieldError[] {
  const added = finalizers.filter((finalizer) => !old.finalizers?.includes(finalizer));
  return old.deletionTimestamp === undefined || added.length === 0
    ? []
    : [
        fieldForbidden(
          "metadata.finalizers",
          `no new finalizers can be added if the object is being deleted, found new finalizers []string{${added.map((one) => JSON.stringify(one)).join(", ")}}`,
        ),
      ];
}
