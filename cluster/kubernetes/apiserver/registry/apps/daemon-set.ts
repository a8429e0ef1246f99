import { deepEqual } from "@reconcile/api";
import type { DaemonSet as Base, DaemonSetSpec, RollingUpdateDeployment } from "@reconcile/api";
import { age, at, computed, name, templateColumns } from "@/cluster/basics/printers/columns";
import { joined, pairsOf } from "@/cluster/basics/printers/format";
import { defineKind } from "../kind";
import { defaultPodTemplate } from "../pod-spec/defaults";
import { templateWarnings } from "../pod-spec/warnings";
import { validateImmutable, validateNonNegative } from "../validation/common";
import { errorsOf, type Field } from "../validation/field";
import { checkAtMost100Percent, checkIntOrPercent } from "../validation/formats";
import { checkSelectedTemplate } from "../pod-spec/workload";

interface UpdateStrategy {
  type?: "RollingUpdate" | "OnDelete";
  rollingUpdate?: RollingUpdateDeployment;
}

export interface DaemonSet extends Base {
  spec?: DaemonSetSpec & { updateStrategy?: UpdateStrategy };
}

/** The annotation that counts the changes of the template. */
export const templateGeneration = "deprecated.daemonset.template.generation";

export const daemonSets = defineKind<DaemonSet>({
  group: "apps",
  kind: "DaemonSet",
  resource: "daemonsets",
  subresources: ["status"],
  shortNames: ["ds"],
  categories: ["all"],
  watchCache: false,
  applyDefaults({ spec }) {
    if (spec === undefined) return;
    spec.revisionHistoryLimit ??= 10;
    const strategy = (spec.updateStrategy ??= {});
    if ((strategy.type ||= "RollingUpdate") === "RollingUpdate")
      strategy.rollingUpdate = { maxSurge: 0, maxUnavailable: 1, ...strategy.rollingUpdate };
    defaultPodTemplate(spec.template);
  },
  prepareForCreate(set) {
    set.status = {
      currentNumberScheduled: 0,
      numberMisscheduled: 0,
      desiredNumberScheduled: 0,
      numberReady: 0,
    };
    setTemplateGeneration(set, 1);
  },
  prepareForUpdate(set, old) {
    const before = Number(old.metadata?.annotations?.[templateGeneration]);
    setTemplateGeneration(
      set,
      deepEqual(set.spec?.template, old.spec?.template) ? before : before + 1,
    );
  },
  validate: ({ spec }) => [
    ...errorsOf(spec, "spec", (field) => checkSelectedTemplate(field, "DaemonSet")),
    ...validateNonNegative(spec?.minReadySeconds, "spec.minReadySeconds"),
    ...errorsOf(spec?.updateStrategy, "spec.updateStrategy", checkStrategy),
    ...validateNonNegative(spec?.revisionHistoryLimit, "spec.revisionHistoryLimit"),
  ],
  validateUpdate: (set, old) =>
    validateImmutable(set.spec?.selector, old.spec?.selector, "spec.selector"),
  warnings: ({ spec }, old) => templateWarnings(spec?.template, old?.spec?.template),
  columns: [
    name,
    at("Desired", ".status.desiredNumberScheduled", "0"),
    at("Current", ".status.currentNumberScheduled", "0"),
    at("Ready", ".status.numberReady", "0"),
    at("Up-to-date", ".status.updatedNumberScheduled", "0"),
    at("Available", ".status.numberAvailable", "0"),
    computed<DaemonSet>("Node Selector", ({ spec }) =>
      joined(pairsOf(spec?.template.spec?.nodeSelector)),
    ),
    age,
    ...templateColumns,
  ],
});

function setTemplateGeneration({ metadata = {} }: DaemonSet, generation: number): void {
  metadata.annotations = { ...metadata.annotations, [templateGeneration]: String(generation) };
}

function checkStrategy(strategy: Field<UpdateStrategy>): void {
  const { type = "OnDelete" } = strategy.value ?? {};
  if (type === "OnDelete") return;
  if (type !== "RollingUpdate") {
    return strategy.notSupported(["RollingUpdate", "OnDelete"], {
      Type: type,
      RollingUpdate: null,
    });
  }
  const rolling = strategy.at("rollingUpdate");
  const bounds = [rolling.at("maxUnavailable"), rolling.at("maxSurge")] as const;
  bounds.forEach(checkIntOrPercent);
  bounds.forEach(checkAtMost100Percent);
  const nonZero = bounds.filter(({ value }) => parseInt(String(value), 10));
  if (nonZero.length === 2) bounds[1].invalid("may not be set when maxUnavailable is non-zero");
  if (nonZero.length === 0) bounds[0].required("cannot be 0 when maxSurge is 0");
}
