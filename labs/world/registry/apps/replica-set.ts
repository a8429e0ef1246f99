import type { V1ReplicaSet, V1ReplicaSetSpec } from "@kubernetes/client-node";
import { age, at, name, templateColumns } from "../../printers/columns";
import { defineKind } from "../kind";
import { defaultPodTemplate } from "../pod-spec/defaults";
import { checkPodTemplate } from "../pod-spec/validation";
import { podSpecWarnings } from "../pod-spec/warnings";
import { checkLabelSelector, selects } from "../validation/common";
import { sortedMap, validator, type Field, type Model, type Sent } from "../validation/field";

type ReplicaSet = Model<V1ReplicaSet>;

/** The selector and the template of a ReplicaSet or a Deployment. */
export function checkSelectedTemplate(spec: Field<Sent<V1ReplicaSetSpec>>): void {
  const selector = spec.at("selector");
  const template = spec.at("template");
  const isEmpty = selector.at("matchLabels").isEmpty && selector.at("matchExpressions").isEmpty;
  if (!selector.isSet) selector.required();
  checkLabelSelector(selector);
  if (selector.isSet && isEmpty) selector.invalid("empty selector is invalid for deployment");
  const labels = template.at("metadata").at("labels");
  const matches = selects(selector.value, labels.value);
  if (matches === undefined) return selector.invalid("invalid label selector");
  if (!matches)
    labels.invalid("`selector` does not match template `labels`", sortedMap(labels.value));
  checkPodTemplate(template);
  const pod = template.at("spec");
  pod.at("restartPolicy").oneOf(["Always"]);
  if (pod.at("activeDeadlineSeconds").isSet)
    pod
      .at("activeDeadlineSeconds")
      .forbidden("activeDeadlineSeconds in ReplicaSet is not Supported");
}

export const replicaSets = defineKind<ReplicaSet>({
  group: "apps",
  kind: "ReplicaSet",
  resource: "replicasets",
  subresources: ["status", "scale"],
  shortNames: ["rs"],
  categories: ["all"],
  applyDefaults(set) {
    const spec = (set.spec ??= {});
    spec.replicas ??= 1;
    defaultPodTemplate((spec.template ??= {}));
  },
  prepareForCreate(set) {
    set.status = { replicas: 0 };
  },
  validate: validator<ReplicaSet>((set) => {
    const spec = set.at("spec");
    spec.at("replicas").nonNegative();
    spec.at("minReadySeconds").nonNegative();
    checkSelectedTemplate(spec);
  }),
  validateUpdate: validator<ReplicaSet>((set, old) =>
    set.at("spec").at("selector").immutable(old.spec?.selector),
  ),
  warnings: ({ spec }, old) =>
    old ? [] : podSpecWarnings(spec?.template?.spec, "spec.template.spec"),
  columns: [
    name,
    at("Desired", ".spec.replicas"),
    at("Current", ".status.replicas", "0"),
    at("Ready", ".status.readyReplicas", "0"),
    age,
    ...templateColumns,
  ],
});
