import { fieldRequired, selectorFromSet } from "@reconcile/api";
import type {
  FieldError,
  KubernetesObject,
  PodTemplateSpec,
  ReplicaSetStatus,
} from "@reconcile/api";
import { age, at, computed, name, templateColumns, wide } from "../../printers/columns";
import { joined, pairsOf } from "../../printers/format";
import { defineKind } from "../kind";
import { defaultPodTemplate } from "../pod-spec/defaults";
import { validatePodTemplate } from "../pod-spec/validation";
import { validateNonNegative } from "../validation/common";
import { labelMismatch, validateLongRunning } from "../validation/workload";

export interface ReplicationController extends KubernetesObject {
  spec?: {
    replicas?: number;
    minReadySeconds?: number;
    selector?: Record<string, string>;
    template?: PodTemplateSpec;
  };
  status?: ReplicaSetStatus;
}

const isEmpty = (map: object = {}) => Object.keys(map).length === 0;

export const replicationControllers = defineKind<ReplicationController>({
  kind: "ReplicationController",
  resource: "replicationcontrollers",
  subresources: ["status", "scale"],
  shortNames: ["rc"],
  categories: ["all"],
  watchCache: false,
  selectableFields: { "status.replicas": ({ status }) => status?.replicas ?? 0 },
  applyDefaults(controller) {
    const spec = (controller.spec ??= {});
    spec.replicas ??= 1;
    defaultPodTemplate(spec.template);
    const labels = spec.template?.metadata?.labels;
    if (labels === undefined) return;
    if (isEmpty(spec.selector)) spec.selector = { ...labels };
    if (isEmpty(controller.metadata?.labels)) (controller.metadata ??= {}).labels = { ...labels };
  },
  prepareForCreate(controller) {
    controller.status = { replicas: 0 };
  },
  validate: ({ spec = {} }) => [
    ...validateNonNegative(spec.minReadySeconds, "spec.minReadySeconds"),
    ...(isEmpty(spec.selector) ? [fieldRequired("spec.selector")] : []),
    ...validateNonNegative(spec.replicas, "spec.replicas"),
    ...validateTemplate(spec.template, spec.selector),
  ],
  columns: [
    name,
    at("Desired", ".spec.replicas"),
    at("Current", ".status.replicas", "0"),
    at("Ready", ".status.readyReplicas", "0"),
    age,
    ...templateColumns.slice(0, 2),
    ...wide(
      computed<ReplicationController>("Selector", ({ spec }) => joined(pairsOf(spec?.selector))),
    ),
  ],
});

function validateTemplate(
  template: PodTemplateSpec | undefined,
  selector: Record<string, string> | undefined,
): FieldError[] {
  if (template === undefined) return [fieldRequired("spec.template")];
  const labels = template.metadata?.labels;
  return [
    ...(selectorFromSet(selector).matches(labels) ? [] : [labelMismatch(labels)]),
    ...validatePodTemplate(template, "spec.template"),
    ...validateLongRunning(template, "ReplicationController"),
  ];
}
