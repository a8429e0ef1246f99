import { deepEqual, fieldForbidden, fieldInvalid, isDNS1123Label } from "@reconcile/api";
import type { FieldError, StatefulSet as Base, StatefulSetSpec as BaseSpec } from "@reconcile/api";
import { age, computed, name, templateColumns } from "@/cluster/basics/printers/columns";
import { checkClaimSpec, defaultClaimSpec } from "../pod-spec/claim-spec";
import { defineKind } from "../kind";
import { defaultPodTemplate } from "../pod-spec/defaults";
import { templateWarnings } from "../pod-spec/warnings";
import { validateNonNegative } from "../validation/common";
import { errorsOf } from "../validation/field";
import { checkSelectedTemplate, validateOneOf } from "../pod-spec/workload";

type Retention = "Retain" | "Delete";

interface StatefulSetSpec extends BaseSpec {
  persistentVolumeClaimRetentionPolicy?: { whenDeleted?: Retention; whenScaled?: Retention };
}

export interface StatefulSet extends Base {
  spec?: StatefulSetSpec;
}

const mutableFields = [
  "replicas",
  "ordinals",
  "template",
  "updateStrategy",
  "revisionHistoryLimit",
  "persistentVolumeClaimRetentionPolicy",
  "minReadySeconds",
];

export const statefulSets = defineKind<StatefulSet>({
  group: "apps",
  kind: "StatefulSet",
  resource: "statefulsets",
  subresources: ["status", "scale"],
  shortNames: ["sts"],
  categories: ["all"],
  watchCache: false,
  validateName: isDNS1123Label,
  applyDefaults({ spec }) {
    if (spec === undefined) return;
    spec.replicas ??= 1;
    spec.revisionHistoryLimit ??= 10;
    spec.serviceName ??= "";
    spec.podManagementPolicy ||= "OrderedReady";
    if (!spec.updateStrategy?.type)
      spec.updateStrategy = { rollingUpdate: {}, ...spec.updateStrategy, type: "RollingUpdate" };
    const { type, rollingUpdate } = spec.updateStrategy;
    if (type === "RollingUpdate" && rollingUpdate) rollingUpdate.partition ??= 0;
    const retention = (spec.persistentVolumeClaimRetentionPolicy ??= {});
    retention.whenDeleted ||= "Retain";
    retention.whenScaled ||= "Retain";
    defaultPodTemplate(spec.template);
    for (const claim of spec.volumeClaimTemplates ?? []) {
      Object.assign(claim, { apiVersion: "v1", kind: "PersistentVolumeClaim" });
      defaultClaimSpec((claim.spec ??= {}));
      (claim.status ??= {}).phase ??= "Pending";
    }
  },
  prepareForCreate(set) {
    set.status = { replicas: 0, availableReplicas: 0 };
  },
  validate: ({ spec }) => [
    ...(spec ? validatePolicies(spec) : []),
    ...validateNonNegative(spec?.replicas, "spec.replicas"),
    ...validateNonNegative(spec?.minReadySeconds, "spec.minReadySeconds"),
    ...validateNonNegative(spec?.ordinals?.start, "spec.ordinals.start"),
    ...(spec?.serviceName ? isDNS1123Label(spec.serviceName) : []).map((problem) =>
      fieldInvalid("spec.serviceName", spec?.serviceName, problem),
    ),
    ...(spec?.volumeClaimTemplates ?? []).flatMap((claim, i) =>
      errorsOf(claim.spec, `spec.volumeClaimTemplates[${i}].spec`, checkClaimSpec),
    ),
    ...errorsOf(spec && withClaimVolumes(spec), "spec", (field) =>
      checkSelectedTemplate(field, "StatefulSet"),
    ),
  ],
  validateUpdate(set, old) {
    const fixed = ({ spec }: StatefulSet) =>
      Object.fromEntries(
        Object.entries(spec ?? {}).filter(([key]) => !mutableFields.includes(key)),
      );
    if (deepEqual(fixed(set), fixed(old))) return [];
    const quoted = mutableFields.map((field) => `'${field}'`);
    const list = `${quoted.slice(0, -1).join(", ")} and ${quoted.at(-1)}`;
    return [
      fieldForbidden(
        "spec",
        `updates to statefulset spec for fields other than ${list} are forbidden`,
      ),
    ];
  },
  warnings: ({ spec }, old) => [
    ...templateWarnings(spec?.template, old?.spec?.template),
    ...(spec?.updateStrategy?.rollingUpdate?.maxUnavailable === undefined
      ? []
      : [
          "spec.updateStrategy.rollingUpdate.maxUnavailable is not simulated: pods are updated one at a time",
        ]),
  ],
  columns: [
    name,
    computed<StatefulSet>(
      "Ready",
      ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas}`,
    ),
    age,
    ...templateColumns.slice(0, 2),
  ],
});

/** Containers may mount the claims, which only become volumes in the pods. */
function withClaimVolumes(spec: StatefulSetSpec): StatefulSetSpec {
  const { template, volumeClaimTemplates = [] } = spec;
  if (template?.spec === undefined) return spec;
  const names = volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? "");
  const volumes = [
    ...names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...(template.spec.volumes ?? []).filter(({ name }) => !names.includes(name)),
  ];
  return { ...spec, template: { ...template, spec: { ...template.spec, volumes } } };
}

function validatePolicies(spec: StatefulSetSpec): FieldError[] {
  const errors: FieldError[] = [];
  const { podManagementPolicy, updateStrategy = {}, persistentVolumeClaimRetentionPolicy } = spec;
  if (podManagementPolicy !== "OrderedReady" && podManagementPolicy !== "Parallel") {
    errors.push(
      fieldInvalid(
        "spec.podManagementPolicy",
        podManagementPolicy,
        "must be 'OrderedReady' or 'Parallel'",
      ),
    );
  }
  const { type, rollingUpdate } = updateStrategy;
  const path = "spec.updateStrategy";
  // Upstream prints these values with the field names of its Go types.
  const printed = rollingUpdate
    ? { Partition: rollingUpdate.partition ?? 0, MaxUnavailable: null }
    : null;
  if (type === "RollingUpdate") {
    errors.push(
      ...validateNonNegative(rollingUpdate?.partition, `${path}.rollingUpdate.partition`),
    );
  } else if (type !== "OnDelete") {
    errors.push(
      fieldInvalid(
        path,
        { Type: type, RollingUpdate: printed },
        "must be 'RollingUpdate' or 'OnDelete'",
      ),
    );
  } else if (rollingUpdate) {
    errors.push(
      fieldInvalid(
        `${path}.rollingUpdate`,
        printed,
        "only allowed for updateStrategy 'RollingUpdate'",
      ),
    );
  }
  for (const when of ["whenDeleted", "whenScaled"] as const) {
    errors.push(
      ...validateOneOf(
        persistentVolumeClaimRetentionPolicy?.[when],
        ["Retain", "Delete"],
        `spec.persistentVolumeClaimRetentionPolicy.${when}`,
      ),
    );
  }
  return errors;
}
