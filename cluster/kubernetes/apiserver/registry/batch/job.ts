import {
  fieldInvalid,
  fieldRequired,
  isDNS1123Label,
  isValidLabelValue,
  labelSelectorAsSelector,
  type FieldError,
  type Job as Base,
  type JobSpec as BaseSpec,
  type PodTemplateSpec,
} from "@reconcile/api";
import { conditionOf, finishedCondition } from "@/labs/jobs/solution/objects";
import { timeOf } from "@/labs/world/apiserver/timestamp";
import { findIgnoredJobFields } from "@/cluster/basics/objects/ignored-job-fields";
import { age, computed, name, templateColumns } from "@/cluster/basics/printers/columns";
import { ageOf } from "@/cluster/basics/printers/format";
import { defineKind } from "../kind";
import { defaultPodTemplate } from "../pod-spec/defaults";
import { validatePodTemplate } from "../pod-spec/validation";
import { templateWarnings } from "../pod-spec/warnings";
import {
  validateImmutable,
  validateLabelSelector,
  validateNonNegative,
} from "../validation/common";
import { errorsOf } from "../validation/field";
import { checkTemplateLabels, validateOneOf } from "../pod-spec/workload";

export { finishedCondition };

export interface JobSpec extends BaseSpec {
  managedBy?: string;
  podFailurePolicy?: object;
  successPolicy?: object;
  backoffLimitPerIndex?: number;
  maxFailedIndexes?: number;
}

export interface Job extends Base {
  spec?: JobSpec;
}

const uidLabel = "batch.kubernetes.io/controller-uid";

const generatedLabels = (name: string, uid: string) => ({
  "controller-uid": uid,
  "job-name": name,
  [uidLabel]: uid,
  "batch.kubernetes.io/job-name": name,
});

export const jobs = defineKind<Job>({
  group: "batch",
  kind: "Job",
  resource: "jobs",
  subresources: ["status"],
  categories: ["all"],
  watchCache: false,
  selectableFields: { "status.successful": ({ status }) => status?.succeeded ?? 0 },
  applyDefaults(job) {
    const spec = (job.spec ??= { template: {} });
    if (spec.parallelism === undefined) spec.completions ??= 1;
    spec.parallelism ??= 1;
    spec.backoffLimit ??= 6;
    spec.completionMode ??= "NonIndexed";
    spec.suspend ??= false;
    spec.manualSelector ??= false;
    spec.podReplacementPolicy ??= spec.podFailurePolicy ? "Failed" : "TerminatingOrFailed";
    defaultPodTemplate(spec.template);
    if (spec.selector) inheritLabels(job);
  },
  prepareForCreate(job) {
    const { metadata: { name = "", uid = "" } = {}, spec } = job;
    if (spec?.template === undefined || spec.manualSelector) return;
    const metadata = (spec.template.metadata ??= {});
    metadata.labels = { ...generatedLabels(name, uid), ...metadata.labels };
    spec.selector = {
      ...spec.selector,
      matchLabels: { [uidLabel]: uid, ...spec.selector?.matchLabels },
    };
    // Upstream copies them after validation, so it reports a bad name in the template only.
    if (isValidLabelValue(name).length === 0) inheritLabels(job);
  },
  validate: ({ metadata, spec = { template: {} } }) => [
    ...validateSelector(spec, metadata),
    ...validateJobSpec(spec, "spec"),
    ...validateHostnames(metadata?.name ?? "", spec),
  ],
  validateUpdate({ spec }, { spec: old, status }) {
    if (!spec || !old) return [];
    const isElastic = spec.completionMode === "Indexed";
    const errors = isElastic
      ? []
      : validateImmutable(spec.completions, old.completions, "spec.completions");
    if (
      isElastic &&
      spec.completions !== old.completions &&
      spec.completions !== spec.parallelism
    ) {
      errors.push(
        fieldInvalid(
          "spec.completions",
          spec.completions,
          "can only be modified in tandem with spec.parallelism",
        ),
      );
    }
    const template =
      old.suspend && !status?.startTime
        ? withSchedulingOf(spec.template, old.template)
        : old.template;
    const before = { ...old, template };
    for (const field of [
      "selector",
      "template",
      "completionMode",
      "podFailurePolicy",
      "backoffLimitPerIndex",
      "managedBy",
      "successPolicy",
    ] as const)
      errors.push(...validateImmutable(spec[field], before[field], `spec.${field}`));
    return errors;
  },
  warnings: ({ spec }, old) => [
    ...templateWarnings(spec?.template, old?.spec?.template),
    ...jobWarnings(spec, "spec"),
  ],
  columns: [
    name,
    computed<Job>("Status", (job) => {
      if (job.metadata?.deletionTimestamp && !finishedCondition(job)) return "Terminating";
      const types = ["Complete", "Failed", "Suspended", "FailureTarget", "SuccessCriteriaMet"];
      return types.find((type) => conditionOf(job, type)) ?? "Running";
    }),
    computed<Job>("Completions", ({ spec, status }) => {
      const { completions, parallelism = 0 } = spec ?? {};
      const wanted = completions ?? (parallelism > 1 ? `1 of ${parallelism}` : 1);
      return `${status?.succeeded ?? 0}/${wanted}`;
    }),
    computed<Job>("Duration", ({ status: { startTime, completionTime } = {} }, now) =>
      startTime ? ageOf(startTime, completionTime ? timeOf(completionTime) : now) : "",
    ),
    age,
    ...templateColumns,
  ],
});

function inheritLabels({ metadata = {}, spec }: Job): void {
  const labels = spec?.template?.metadata?.labels;
  if (labels && Object.keys(metadata.labels ?? {}).length === 0) metadata.labels = { ...labels };
}

/** The checks that also apply to a CronJob's template. */
export function validateJobSpec(spec: JobSpec, path: string): FieldError[] {
  const counts = [
    "parallelism",
    "completions",
    "activeDeadlineSeconds",
    "backoffLimit",
    "ttlSecondsAfterFinished",
  ] as const;
  const errors = counts.flatMap((field) => validateNonNegative(spec[field], `${path}.${field}`));
  errors.push(
    ...validateOneOf(spec.completionMode, ["NonIndexed", "Indexed"], `${path}.completionMode`),
  );
  if (spec.completionMode === "Indexed" && spec.completions === undefined)
    errors.push(fieldRequired(`${path}.completions`, "when completion mode is Indexed"));
  if (spec.completionMode !== "Indexed") {
    for (const field of ["backoffLimitPerIndex", "maxFailedIndexes"] as const) {
      if (spec[field] !== undefined) {
        errors.push(
          fieldInvalid(`${path}.${field}`, spec[field], "requires indexed completion mode"),
        );
      }
    }
  }
  errors.push(
    ...validateOneOf(
      spec.podReplacementPolicy,
      ["Failed", "TerminatingOrFailed"],
      `${path}.podReplacementPolicy`,
    ),
    ...validatePodTemplate(spec.template, `${path}.template`),
  );
  const { restartPolicy = "Always" } = spec.template?.spec ?? {};
  const policyPath = `${path}.template.spec.restartPolicy`;
  if (restartPolicy === "Always")
    errors.push(fieldRequired(policyPath, 'valid values: "OnFailure", "Never"'));
  else errors.push(...validateOneOf(restartPolicy, ["OnFailure", "Never"], policyPath));
  return errors;
}

export const jobWarnings = (spec: JobSpec | undefined, path: string): string[] =>
  findIgnoredJobFields(spec).map(
    (field) => `${path}.${field} is not simulated: the Job runs as if it were not set`,
  );

function validateSelector(
  { selector, manualSelector, template }: JobSpec,
  { uid = "", name = "" }: Job["metadata"] = {},
): FieldError[] {
  const labels = template?.metadata?.labels;
  const mismatch = errorsOf(template, "spec.template", (field) =>
    checkTemplateLabels(field, selector),
  );
  if (selector === undefined) return [fieldRequired("spec.selector"), ...mismatch];
  const errors = validateLabelSelector(selector, "spec.selector");
  if (errors.length > 0) return errors;
  const parsed = labelSelectorAsSelector(selector);
  if (!manualSelector) {
    const generated = generatedLabels(name, uid);
    for (const [key, value] of Object.entries(generated)) {
      const path = `spec.template.metadata.labels[${key}]`;
      if (labels?.[key] === undefined) errors.push(fieldRequired(path, `must be '${value}'`));
      else if (labels[key] !== value) errors.push(fieldInvalid(path, labels, `must be '${value}'`));
    }
    if (!parsed.matches(generated))
      errors.push(fieldInvalid("spec.selector", selector, "`selector` not auto-generated"));
  }
  return [...errors, ...mismatch];
}

function validateHostnames(
  name: string,
  { completionMode, completions = 0 }: JobSpec,
): FieldError[] {
  const last = `${name}-${completions - 1}`;
  return completionMode === "Indexed" && completions > 0 && isDNS1123Label(last).length > 0
    ? [
        fieldInvalid(
          "metadata.name",
          name,
          `will not able to create pod with invalid DNS label: ${last}`,
        ),
      ]
    : [];
}

/** A Job that has never started may still be told where to run. */
function withSchedulingOf(
  { metadata, spec }: PodTemplateSpec,
  old: PodTemplateSpec,
): PodTemplateSpec {
  const { affinity, nodeSelector, tolerations, schedulingGates } = spec ?? {};
  const merged = {
    metadata,
    spec: { ...old.spec, affinity, nodeSelector, tolerations, schedulingGates },
  };
  return JSON.parse(JSON.stringify(merged)) as PodTemplateSpec;
}
