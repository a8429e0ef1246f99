import { deepEqual, fieldInvalid, fieldNotSupported, fieldRequired } from "@reconcile/api";
import type {
  DaemonSet as Base,
  DaemonSetSpec,
  FieldError,
  IntOrString,
  RollingUpdateDeployment,
} from "@reconcile/api";
import { age, at, computed, name, templateColumns } from "../../printers/columns";
import { joined, pairsOf } from "../../printers/format";
import { defineKind } from "../kind";
import { defaultPodTemplate } from "../pod-spec/defaults";
import { validatePodTemplate } from "../pod-spec/validation";
import { validateImmutable, validateNonNegative } from "../validation/common";
import { validateLongRunning, validateWorkloadSelector } from "../validation/workload";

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
    // Upstream reports a missing selector only as a mismatch.
    ...validateWorkloadSelector(spec, "daemonset").filter(
      ({ type }) => spec?.selector || type !== "FieldValueRequired",
    ),
    ...validatePodTemplate(spec?.template, "spec.template"),
    ...validateLongRunning(spec?.template, "DaemonSet"),
    ...validateNonNegative(spec?.minReadySeconds, "spec.minReadySeconds"),
    ...validateStrategy(spec?.updateStrategy),
    ...validateNonNegative(spec?.revisionHistoryLimit, "spec.revisionHistoryLimit"),
  ],
  validateUpdate: (set, old) =>
    validateImmutable(set.spec?.selector, old.spec?.selector, "spec.selector"),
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

function validateStrategy({ type, rollingUpdate = {} }: UpdateStrategy = {}): FieldError[] {
  const path = "spec.updateStrategy";
  if (type === undefined || type === "OnDelete") return [];
  if (type !== "RollingUpdate")
    return [
      fieldNotSupported(path, { Type: type, RollingUpdate: null }, ["RollingUpdate", "OnDelete"]),
    ];
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate;
  const [unavailablePath, surgePath] = [
    `${path}.rollingUpdate.maxUnavailable`,
    `${path}.rollingUpdate.maxSurge`,
  ];
  const errors = [
    ...validateShare(maxUnavailable, unavailablePath),
    ...validateShare(maxSurge, surgePath),
  ];
  const isSet = (share: IntOrString) => Boolean(parseInt(String(share)));
  if (isSet(maxUnavailable) && isSet(maxSurge))
    errors.push(
      fieldInvalid(surgePath, maxSurge, "may not be set when maxUnavailable is non-zero"),
    );
  if (!isSet(maxUnavailable) && !isSet(maxSurge))
    errors.push(fieldRequired(unavailablePath, "cannot be 0 when maxSurge is 0"));
  return errors;
}

function validateShare(share: IntOrString, path: string): FieldError[] {
  if (typeof share === "number") return validateNonNegative(share, path);
  if (!/^\d+%$/.test(share))
    return [
      fieldInvalid(
        path,
        share,
        "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')",
      ),
    ];
  return parseInt(share) > 100 ? [fieldInvalid(path, share, "must not be greater than 100%")] : [];
}
