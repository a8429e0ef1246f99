// Which fields of a pod may change: ValidatePodUpdate of pkg/apis/core/validation.
import { isSame, type Field } from "../validation/field";
import type { Container, PodSpec } from "./types";

const updatable = [
  "`spec.containers[*].image`",
  "`spec.initContainers[*].image`",
  "`spec.activeDeadlineSeconds`",
  "`spec.tolerations` (only additions to existing tolerations)",
  "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)",
];

/** The values that differ, as `-` and `+` lines. */
function differences(before: unknown, after: unknown, path: string): string[] {
  if (isSame(before, after)) return [];
  if (before instanceof Object && after instanceof Object) {
    return Object.keys({ ...before, ...after }).flatMap((key) =>
      differences(
        Reflect.get(before, key),
        Reflect.get(after, key),
        Array.isArray(before) ? `${path}[${key}]` : `${path}.${key}`,
      ),
    );
  }
  return [
    ...(before === undefined ? [] : [`- ${path}: ${JSON.stringify(before)}`]),
    ...(after === undefined ? [] : [`+ ${path}: ${JSON.stringify(after)}`]),
  ];
}

function checkDeadline(deadline: Field<number>, old: number | undefined): void {
  if (old === undefined) return;
  if (deadline.value === undefined)
    deadline.invalid("must not update from a positive integer to nil value", null);
  else if (deadline.value > old) deadline.invalid("must be less than or equal to previous value");
}

function checkOnlyAddedTolerations(spec: Field<PodSpec>, old: PodSpec): void {
  const kept = (spec.value?.tolerations ?? []).map((one) => ({ ...one, tolerationSeconds: 0 }));
  if (
    old.tolerations?.some(
      (one) => !kept.some((other) => isSame(other, { ...one, tolerationSeconds: 0 })),
    )
  ) {
    spec
      .at("tolerations")
      .forbidden("existing toleration can not be modified except its tolerationSeconds");
  }
}

export function checkPodSpecUpdate(spec: Field<PodSpec>, old: PodSpec): void {
  for (const list of ["containers", "initContainers"] as const) {
    if (spec.at(list).items().length !== (old[list]?.length ?? 0))
      return spec.at(list).forbidden("pod updates may not add or remove containers");
  }
  checkDeadline(spec.at("activeDeadlineSeconds"), old.activeDeadlineSeconds);
  checkOnlyAddedTolerations(spec, old);
  for (const gate of spec.at("schedulingGates").items()) {
    if (!old.schedulingGates?.some(({ name }) => name === gate.value?.name)) {
      gate
        .at("name")
        .forbidden(`only deletion is allowed, but found new scheduling gate '${gate.value?.name}'`);
    }
  }

  // A gated pod can still be steered to nodes.
  const isGated = Boolean(old.schedulingGates?.length);
  if (
    isGated &&
    Object.entries(old.nodeSelector ?? {}).some(
      ([key, value]) => spec.value?.nodeSelector?.[key] !== value,
    )
  ) {
    spec
      .at("nodeSelector")
      .invalid(
        "only additions to spec.nodeSelector are allowed (no mutations or deletions)",
        spec.value?.nodeSelector ?? null,
      );
  }
  const withoutImage = (container: Container) => ({ ...container, image: undefined });
  const fixedPart = ({
    containers,
    initContainers,
    affinity,
    nodeSelector,
    ...rest
  }: PodSpec): PodSpec => ({
    ...rest,
    containers: containers?.map(withoutImage),
    initContainers: initContainers?.map(withoutImage),
    affinity: isGated ? { ...affinity, nodeAffinity: undefined } : affinity,
    nodeSelector: isGated ? undefined : nodeSelector,
    activeDeadlineSeconds: undefined,
    tolerations: undefined,
    schedulingGates: undefined,
  });
  const changes = differences(fixedPart(old), fixedPart(spec.value ?? {}), "spec");
  if (changes.length > 0) {
    spec.forbidden(
      `pod updates may not change fields other than ${updatable.join(",")}\n${changes.join("\n")}`,
    );
  }
}

export function checkEphemeralContainersUpdate(spec: Field<PodSpec>, old: PodSpec): void {
  const containers = spec.at("ephemeralContainers");
  for (const before of old.ephemeralContainers ?? []) {
    const after = containers.value?.find(({ name }) => name === before.name);
    if (!isSame(before, after)) {
      containers.forbidden(
        `existing ephemeral containers "${before.name}" may not be ${after ? "changed" : "removed"}`,
      );
    }
  }
}
