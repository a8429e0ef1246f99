import type { V1ReplicaSetSpec } from "@kubernetes/client-node";
import type { FieldError } from "@reconcile/api";
import type { PodTemplateSpec } from "./types";
import { checkPodTemplate } from "./validation";
import { checkLabelSelector, selects, type Selector } from "../validation/common";
import { errorsOf, sortedMap, type Field, type Sent } from "../validation/field";

type Kind = "ReplicaSet" | "StatefulSet" | "DaemonSet" | "ReplicationController";

/** The selector and the template of a workload whose pods keep running. A Deployment's are checked as a ReplicaSet's. */
export function checkSelectedTemplate(
  spec: Field<Pick<Sent<V1ReplicaSetSpec>, "selector" | "template">>,
  kind: Kind = "ReplicaSet",
): void {
  const selector = spec.at("selector");
  const isEmpty = selector.at("matchLabels").isEmpty && selector.at("matchExpressions").isEmpty;
  // Upstream reports a DaemonSet without a selector only as a mismatch.
  if (!selector.isSet && kind !== "DaemonSet") selector.required();
  checkLabelSelector(selector);
  if (selector.isSet && isEmpty) {
    selector.invalid(
      `empty selector is invalid for ${kind === "ReplicaSet" ? "deployment" : kind.toLowerCase()}`,
    );
  }
  if (selects(selector.value) === undefined) return selector.invalid("invalid label selector");
  checkLongRunningTemplate(spec.at("template"), selector.value, kind);
}

export function checkLongRunningTemplate(
  template: Field<PodTemplateSpec>,
  selector: Selector | undefined,
  kind: Kind,
): void {
  checkTemplateLabels(template, selector);
  checkPodTemplate(template);
  const pod = template.at("spec");
  pod.at("restartPolicy").oneOf(["Always"]);
  pod
    .at("activeDeadlineSeconds")
    .ifSet((field) => field.forbidden(`activeDeadlineSeconds in ${kind} is not Supported`));
}

export function checkTemplateLabels(
  template: Field<PodTemplateSpec>,
  selector: Selector | undefined,
): void {
  const labels = template.at("metadata").at("labels");
  if (selects(selector, labels.value) === false)
    labels.invalid("`selector` does not match template `labels`", sortedMap(labels.value));
}

export const validateOneOf = (
  value: string | undefined,
  supported: readonly string[],
  path: string,
): FieldError[] => errorsOf(value, path, (field) => field.oneOfIfSet(supported));
