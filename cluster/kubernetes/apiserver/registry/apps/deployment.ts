import type { V1Deployment, V1DeploymentStrategy } from "@kubernetes/client-node";
import { age, at, computed, name, templateColumns } from "@/cluster/basics/printers/columns";
import { defineKind } from "../kind";
import { defaultPodTemplate } from "../pod-spec/defaults";
import { nameWarnings, podSpecWarnings } from "../pod-spec/warnings";
import { isSame, validator, type Field, type Model, type Sent } from "../validation/field";
import { checkAtMost100Percent, checkIntOrPercent } from "../validation/formats";
import { checkSelectedTemplate } from "../pod-spec/workload";

type Deployment = Model<V1Deployment>;

function checkStrategy(strategy: Field<Sent<V1DeploymentStrategy>>): void {
  const { type } = strategy.value!;
  const rolling = strategy.at("rollingUpdate");
  if (type === "Recreate") {
    return rolling.ifSet(() =>
      rolling.forbidden("may not be specified when strategy `type` is 'Recreate'"),
    );
  }
  if (type !== "RollingUpdate") {
    const { maxUnavailable = 0, maxSurge = 0 } = rolling.value ?? {};
    const RollingUpdate = rolling.isSet
      ? { MaxUnavailable: maxUnavailable, MaxSurge: maxSurge }
      : null;
    return strategy.notSupported(["Recreate", "RollingUpdate"], { Type: type, RollingUpdate });
  }
  const bounds = [rolling.at("maxUnavailable"), rolling.at("maxSurge")] as const;
  bounds.forEach(checkIntOrPercent);
  if (
    bounds.every(
      ({ value }) => !Number(typeof value === "string" ? /^(\d+)%?$/.exec(value)?.[1] : value),
    )
  )
    bounds[0].invalid("may not be 0 when `maxSurge` is 0");
  checkAtMost100Percent(bounds[0]);
}

export const deployments = defineKind<Deployment>({
  group: "apps",
  kind: "Deployment",
  resource: "deployments",
  subresources: ["status", "scale"],
  shortNames: ["deploy"],
  categories: ["all"],
  applyDefaults(deployment) {
    const spec = (deployment.spec ??= {});
    spec.replicas ??= 1;
    spec.revisionHistoryLimit ??= 10;
    spec.progressDeadlineSeconds ??= 600;
    const strategy = (spec.strategy ??= {});
    strategy.type ||= "RollingUpdate";
    if (strategy.type === "RollingUpdate") {
      strategy.rollingUpdate = {
        maxSurge: "25%",
        maxUnavailable: "25%",
        ...strategy.rollingUpdate,
      };
    }
    defaultPodTemplate((spec.template ??= {}));
  },
  // Annotations count, because they are copied to the ReplicaSet.
  desiredState: ({ spec, metadata }) => [spec, metadata?.annotations ?? {}],
  // The controller writes the revision annotation along with the status.
  prepareForStatusUpdate(deployment, old) {
    deployment.spec = old.spec;
    deployment.metadata = { ...deployment.metadata, labels: old.metadata?.labels };
  },
  validate: validator<Deployment>((deployment) => {
    const spec = deployment.at("spec");
    spec.at("replicas").nonNegative();
    checkSelectedTemplate(spec);
    checkStrategy(spec.at("strategy"));
    for (const key of [
      "minReadySeconds",
      "revisionHistoryLimit",
      "progressDeadlineSeconds",
    ] as const)
      spec.at(key).nonNegative();
    spec
      .at("progressDeadlineSeconds")
      .between(
        (spec.value!.minReadySeconds ?? 0) + 1,
        Infinity,
        "must be greater than minReadySeconds",
      );
  }),
  validateUpdate: validator<Deployment>((deployment, old) =>
    deployment.at("spec").at("selector").immutable(old.spec?.selector),
  ),
  warnings: ({ metadata, spec }, old) => [
    ...(old ? [] : nameWarnings(metadata?.name, "Pod names and hostnames")),
    ...(isSame(spec, old?.spec) ? [] : podSpecWarnings(spec?.template?.spec, "spec.template.spec")),
  ],
  columns: [
    name,
    computed<Deployment>(
      "Ready",
      ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas}`,
    ),
    at("Up-to-date", ".status.updatedReplicas", "0"),
    at("Available", ".status.availableReplicas", "0"),
    age,
    ...templateColumns,
  ],
});
