import { deepEqual, fieldInvalid, newInvalid } from "@reconcile/api";
import type {
  AdmissionAttributes,
  AdmissionPlugin,
  FieldError,
  KubernetesObject,
  Namespace,
} from "@reconcile/api";
import { nameOf } from "@/cluster/basics/objects/objects";
import type { LoopbackClient } from "../../loopback";
import { resourceName } from "../../quota/usage";
import { allContainers, type PodTemplateSpec } from "../../registry/pod-spec/types";
import { forbidden, isFor } from "../plugin";
import { violationsOf, type Level, type Policy } from "./checks";

const prefix = "pod-security.kubernetes.io/";
const levels: readonly Level[] = ["privileged", "baseline", "restricted"];

interface Workload {
  template?: PodTemplateSpec;
  spec?: Workload;
  jobTemplate?: Workload;
}

const workloads = new Set([
  "podtemplates",
  "replicationcontrollers",
  "daemonsets.apps",
  "deployments.apps",
  "replicasets.apps",
  "statefulsets.apps",
  "cronjobs.batch",
  "jobs.batch",
]);

/** Holds pods to the standard that their namespace's labels name, and warns about the workloads that would create such pods (k8s.io/pod-security-admission). */
export function podSecurity(
  namespaces: { get(name: string): Namespace | undefined },
  client: LoopbackClient,
): AdmissionPlugin {
  return {
    name: "PodSecurity",
    handles: (operation) => operation === "CREATE" || operation === "UPDATE",
    async validate(attributes) {
      const { subresource, object, oldObject, warnings } = attributes;
      if (subresource !== "" && subresource !== "ephemeralcontainers") return;
      if (isFor(attributes, "namespaces")) return checkNamespace(attributes, client);
      const resource = resourceName(attributes.resource);
      if (resource !== "pods" && !workloads.has(resource)) return;
      const { enforce, warn } = policiesOf(namespaces.get(attributes.namespace));
      const pod =
        resource === "pods" ? (object as PodTemplateSpec) : templateOf(object as Workload);
      if (resource === "pods") {
        if (oldObject && deepEqual(imagesOf(pod), imagesOf(oldObject as PodTemplateSpec))) return;
        const refusal = describe(pod, enforce);
        if (refusal) throw forbidden(attributes, `violates ${refusal}`);
      }
      const warning = describe(pod, warn);
      if (warning) warnings.push(`would violate ${warning}`);
    },
  };
}

const imagesOf = ({ spec = {} }: PodTemplateSpec) => allContainers(spec).map(({ image }) => image);

const templateOf = ({ template, spec, jobTemplate }: Workload): PodTemplateSpec =>
  template ?? ((jobTemplate ?? spec) ? templateOf((jobTemplate ?? spec)!) : {});

const titleOf = ({ level, version }: Policy) => `${level}:${version}`;

function describe(pod: PodTemplateSpec, policy: Policy): string | undefined {
  const found = violationsOf(pod, policy).map(({ reason, detail }) => `${reason} (${detail})`);
  return found.length > 0 ? `PodSecurity "${titleOf(policy)}": ${found.join(", ")}` : undefined;
}

/** Without a label of its own, `warn` follows `enforce`. */
function policiesOf(namespace: KubernetesObject | undefined): { enforce: Policy; warn: Policy } {
  const labels = namespace?.metadata?.labels ?? {};
  const policy = (mode: string): Policy => {
    const level = (labels[prefix + mode] ?? "privileged") as Level;
    return { level, version: labels[`${prefix}${mode}-version`] ?? "latest" };
  };
  return {
    enforce: policy("enforce"),
    warn: policy(`${prefix}warn` in labels ? "warn" : "enforce"),
  };
}

function validateLabels(labels: Readonly<Record<string, string>>): FieldError[] {
  const check = (key: string, isValid: (value: string) => boolean, why: string) => {
    const value = labels[prefix + key];
    return value === undefined || isValid(value)
      ? []
      : [fieldInvalid(`metadata.labels[${prefix}${key}]`, value, why)];
  };
  return ["enforce", "audit", "warn"].flatMap((mode) => [
    ...check(
      mode,
      (value) => levels.includes(value as Level),
      `must be one of ${levels.join(", ")}`,
    ),
    ...check(
      `${mode}-version`,
      (value) => /^(latest|v1\.(0|[1-9]\d*))$/.test(value),
      'must be "latest" or "v1.x"',
    ),
  ]);
}

/** A stricter label doesn't evict the pods that are there, so the user is told about them. */
async function checkNamespace(
  { object = {}, oldObject, warnings }: AdmissionAttributes,
  client: LoopbackClient,
): Promise<void> {
  const errors = validateLabels(object.metadata?.labels ?? {});
  if (errors.length > 0) throw newInvalid({ group: "", kind: "Namespace" }, nameOf(object), errors);
  const policy = policiesOf(object).enforce;
  const old = policiesOf(oldObject).enforce;
  const isLaxer = levels.indexOf(policy.level) < Math.max(1, levels.indexOf(old.level));
  if (!oldObject || isLaxer || deepEqual(policy, old)) return;
  const byReasons = new Map<string, string[]>();
  for (const pod of await client.listIn("pods", nameOf(object))) {
    const reasons = violationsOf(pod as PodTemplateSpec, policy)
      .map(({ reason }) => reason)
      .join(", ");
    if (reasons) byReasons.set(reasons, [...(byReasons.get(reasons) ?? []), nameOf(pod)]);
  }
  if (byReasons.size === 0) return;
  const lines = [...byReasons].map(([reasons, [first, ...others]]) => {
    const more =
      others.length === 0
        ? ""
        : ` (and ${others.length} other pod${others.length === 1 ? "" : "s"})`;
    return `${first}${more}: ${reasons}`;
  });
  warnings.push(
    `existing pods in namespace "${nameOf(object)}" violate the new PodSecurity enforce level "${titleOf(policy)}"`,
    ...lines.sort(),
  );
}
