// Courses for release 0.3 assemble API servers with this module.
// The cluster uses ../apiserver/registry.
import {
  fieldInvalid,
  fieldRequired,
  labelSelectorAsSelector,
  parseQuantity,
  type CustomResourceDefinition,
  type Deployment,
  type Event,
  type FieldError,
  type LabelSelector,
  type Pod,
  type PodDisruptionBudget,
  type PodSpec,
  type ServedResource,
  type Service,
} from "@reconcile/api";
import type { Discoverable } from "@/labs/world/apiserver/discovery";
import type { ResourceDefinition } from "@/labs/world/apiserver/resources/definitions";
import { pods } from "@/labs/world/apiserver/resources/strategies";
import { metadataFields } from "@/labs/world/apiserver/selection";
import type { ResourceStrategy, WithSpec } from "@/labs/world/apiserver/strategy";
import { hpaErrors } from "./hpa-validation";
import { messageOf } from "@/lib/contract/message-of";
import { discoverable as discoverableAs } from "@/cluster/kubernetes/apiserver/registry/serving";

/** What `parse` throws, as an error of that field. */
function parseErrors<T>(field: string, value: T, parse: (value: T) => unknown): FieldError[] {
  try {
    parse(value);
    return [];
  } catch (error) {
    return [fieldInvalid(field, value, messageOf(error))];
  }
}

const selectorErrors = (selector: LabelSelector | undefined) =>
  parseErrors("spec.selector", selector, labelSelectorAsSelector);

const quantityErrors = (spec: PodSpec | undefined, path: string) =>
  (["containers", "initContainers"] as const).flatMap((list) =>
    (spec?.[list] ?? []).flatMap(({ resources }, i) =>
      (["requests", "limits"] as const).flatMap((kind) =>
        Object.entries(resources?.[kind] ?? {}).flatMap(([name, amount]) =>
          parseErrors(`${path}.${list}[${i}].resources.${kind}[${name}]`, amount, parseQuantity),
        ),
      ),
    ),
  );

function workloadErrors({ spec }: Deployment): FieldError[] {
  if (!spec?.template?.spec?.containers?.length)
    return [fieldRequired("spec.template.spec.containers")];
  return [
    ...selectorErrors(spec.selector),
    ...quantityErrors(spec.template.spec, "spec.template.spec"),
  ];
}

const knownFields = new WeakMap<Pod, Readonly<Record<string, string>>>();

/** Every kubelet's watch asks this about every change to a pod. */
function podFields(pod: Pod) {
  let fields = knownFields.get(pod);
  if (!fields) knownFields.set(pod, (fields = pods.fieldsOf!(pod)));
  return fields;
}

/** Defaults, checks and selectable fields that no lab needs, but people with kubectl do. */
const additions: Readonly<
  Record<string, Pick<ResourceStrategy<WithSpec>, "applyDefaults" | "validate" | "fieldsOf">>
> = {
  pods: { fieldsOf: podFields, validate: ({ spec }: Pod) => quantityErrors(spec, "spec") },
  replicasets: { validate: workloadErrors },
  deployments: { validate: workloadErrors },
  horizontalpodautoscalers: { validate: hpaErrors },
  poddisruptionbudgets: {
    validate: ({ spec }: PodDisruptionBudget) => selectorErrors(spec?.selector),
  },
  services: {
    applyDefaults({ spec }: Service) {
      if (spec === undefined) return;
      spec.type ??= "ClusterIP";
      spec.sessionAffinity ??= "None";
      for (const port of spec.ports ?? []) {
        port.protocol ??= "TCP";
        port.targetPort ||= port.port;
      }
    },
  },
  events: {
    fieldsOf: (event: Event) => ({
      ...metadataFields(event),
      ...Object.fromEntries(
        (["kind", "namespace", "name", "uid", "apiVersion"] as const).map((field) => [
          `involvedObject.${field}`,
          event.involvedObject?.[field] ?? "",
        ]),
      ),
      reason: event.reason ?? "",
      type: event.type ?? "",
    }),
  },
};

/** Adds those defaults, checks and fields to a resource of labs/world. */
export function completed(definition: ResourceDefinition): ResourceDefinition {
  const { strategy } = definition;
  const more = additions[strategy.resource.resource];
  if (more === undefined) return definition;
  return {
    ...definition,
    strategy: {
      ...strategy,
      ...more,
      applyDefaults(object) {
        more.applyDefaults?.(object);
        strategy.applyDefaults?.(object);
      },
      validate: (object) => [
        ...(strategy.validate?.(object) ?? []),
        ...(more.validate?.(object) ?? []),
      ],
    },
  };
}

const shortNames: Readonly<Record<string, string>> = {
  configmaps: "cm",
  customresourcedefinitions: "crd",
  deployments: "deploy",
  events: "ev",
  horizontalpodautoscalers: "hpa",
  ipaddresses: "ip",
  namespaces: "ns",
  nodes: "no",
  persistentvolumeclaims: "pvc",
  persistentvolumes: "pv",
  poddisruptionbudgets: "pdb",
  pods: "po",
  priorityclasses: "pc",
  replicasets: "rs",
  serviceaccounts: "sa",
  services: "svc",
  storageclasses: "sc",
};
const inCategoryAll = [
  "pods",
  "services",
  "deployments",
  "replicasets",
  "horizontalpodautoscalers",
];

/** Adds what kubectl looks up in discovery: short names, categories, and the kinds of subresources. */
export function discoverable(
  served: ServedResource,
  definition: CustomResourceDefinition | undefined,
): Discoverable {
  const { resource } = served;
  const names = definition?.spec.names ?? {
    shortNames: shortNames[resource]?.split(","),
    categories: inCategoryAll.includes(resource) ? ["all"] : undefined,
  };
  return discoverableAs(served, names);
}
