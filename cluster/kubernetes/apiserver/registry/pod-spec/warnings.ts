// After pkg/api/pod/warnings.go.
import { isDNS1123Label } from "@reconcile/api";
import { gangLabel, gangOf, minCountLabel } from "@/labs/gpus/solution/objects";
import { isSame } from "../validation/field";
import { preferred, required } from "./scheduling";
import { containerLists, type Container, type PodSpec, type PodTemplateSpec } from "./types";

const deprecatedNodeLabels = new Map([
  ["beta.kubernetes.io/arch", 'deprecated since v1.14; use "kubernetes.io/arch" instead'],
  ["beta.kubernetes.io/os", 'deprecated since v1.14; use "kubernetes.io/os" instead'],
  [
    "failure-domain.beta.kubernetes.io/region",
    'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  ],
  [
    "failure-domain.beta.kubernetes.io/zone",
    'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  ],
  [
    "beta.kubernetes.io/instance-type",
    'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  ],
  ["node-role.kubernetes.io/master", 'use "node-role.kubernetes.io/control-plane" instead'],
]);

const noSelector = "labelSelector: a null labelSelector results in matching no pod";

/** `100m` of memory is a tenth of a byte, and nearly always meant as `100Mi`. */
export const fractionalBytesWarnings = (text: string | undefined, path: string): string[] =>
  text?.endsWith("m")
    ? [`${path}: fractional byte value "${text}" is invalid, must be an integer`]
    : [];

function containerWarnings({ resources, env = [], lifecycle }: Container, path: string): string[] {
  const warnings: string[] = [];
  for (const name of ["memory", "ephemeral-storage"]) {
    for (const list of ["limits", "requests"] as const) {
      warnings.push(
        ...fractionalBytesWarnings(resources?.[list]?.[name], `${path}.resources.${list}[${name}]`),
      );
    }
  }
  for (const [i, { name, value }] of env.entries()) {
    if (env.findIndex((other) => other.name === name) < i && !value?.includes(`$(${name})`)) {
      warnings.push(
        `${path}.env[${i}]: hides previous definition of "${name}", which may be dropped when using apply`,
      );
    }
  }
  if (lifecycle?.postStart)
    warnings.push(`${path}.lifecycle.postStart is not simulated: the hook doesn't run`);
  if (lifecycle?.preStop && !lifecycle.preStop.sleep)
    warnings.push(`${path}.lifecycle.preStop is not simulated: only a sleep hook runs`);
  return warnings;
}

/** What is valid in a pod or a template, but probably a mistake, or not simulated. */
export function podSpecWarnings(spec: PodSpec | undefined, path: string): string[] {
  const warnings: string[] = [];
  for (const key of Object.keys(spec?.nodeSelector ?? {})) {
    if (deprecatedNodeLabels.has(key))
      warnings.push(`${path}.nodeSelector[${key}]: ${deprecatedNodeLabels.get(key)}`);
  }
  for (const [i, { labelSelector }] of (spec?.topologySpreadConstraints ?? []).entries())
    if (!labelSelector) warnings.push(`${path}.topologySpreadConstraints[${i}].${noSelector}`);
  for (const type of ["podAffinity", "podAntiAffinity"] as const) {
    const { [required]: hard = [], [preferred]: soft = [] } = spec?.affinity?.[type] ?? {};
    const terms = [
      ...hard.map((term, i) => [`${required}[${i}]`, term] as const),
      ...soft.map((one, i) => [`${preferred}[${i}].podAffinityTerm`, one.podAffinityTerm] as const),
    ];
    for (const [where, term] of terms)
      if (!term?.labelSelector) warnings.push(`${path}.affinity.${type}.${where}.${noSelector}`);
  }
  for (const list of containerLists) {
    for (const [i, container] of (spec?.[list] ?? []).entries())
      warnings.push(...containerWarnings(container, `${path}.${list}[${i}]`));
  }
  return warnings;
}

/** The scheduler treats a pod with only one of a gang's two labels as an ordinary pod. */
export function gangWarnings(
  metadata: { labels?: Record<string, string> } | undefined,
  path: string,
): string[] {
  const { labels = {} } = metadata ?? {};
  if (!(gangLabel in labels || minCountLabel in labels) || gangOf({ metadata: { labels } }))
    return [];
  return [
    `${path}.labels: a gang needs ${gangLabel} and a positive number in ${minCountLabel}; the pod is scheduled by itself`,
  ];
}

/** The same for a workload's template, when it is new or has changed. */
export const templateWarnings = (
  template: PodTemplateSpec | undefined,
  old: PodTemplateSpec | undefined,
  path = "spec.template",
): string[] =>
  isSame(template, old)
    ? []
    : [
        ...podSpecWarnings(template?.spec, `${path}.spec`),
        ...gangWarnings(template?.metadata, `${path}.metadata`),
      ];

/** @param use what the name is used in, such as `the Pod's hostname` */
export function nameWarnings(name: string | undefined, use: string): string[] {
  const problems = isDNS1123Label(name ?? "");
  return problems.length === 0
    ? []
    : [
        `metadata.name: this is used in ${use}, which can result in surprising behavior; a DNS label is recommended: [${problems.join(" ")}]`,
      ];
}
