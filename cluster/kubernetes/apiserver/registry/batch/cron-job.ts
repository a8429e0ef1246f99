import { fieldInvalid, fieldNotSupported, fieldRequired } from "@reconcile/api";
import type { FieldError, KubernetesObject, ObjectMeta, ObjectReference } from "@reconcile/api";
import { age, at, computed, name, wide } from "@/cluster/basics/printers/columns";
import { ageOf, none } from "@/cluster/basics/printers/format";
import { messageOf } from "@/lib/contract/message-of";
import { defineKind } from "../kind";
import { defaultPodTemplate } from "../pod-spec/defaults";
import { templateWarnings } from "../pod-spec/warnings";
import { validateNonNegative } from "../validation/common";
import { validateOneOf } from "../pod-spec/workload";
import { parseSchedule } from "./cron-schedule";
import { jobWarnings, validateJobSpec, type JobSpec } from "./job";

interface CronJobSpec {
  schedule?: string;
  timeZone?: string;
  startingDeadlineSeconds?: number;
  concurrencyPolicy?: "Allow" | "Forbid" | "Replace";
  suspend?: boolean;
  jobTemplate?: { metadata?: ObjectMeta; spec?: JobSpec };
  successfulJobsHistoryLimit?: number;
  failedJobsHistoryLimit?: number;
}

export interface CronJob extends KubernetesObject {
  spec?: CronJobSpec;
  status?: { active?: ObjectReference[]; lastScheduleTime?: string; lastSuccessfulTime?: string };
}

/** A Job's name is 11 characters longer, and has to fit in a label. */
const maxNameLength = 52;
const utc = /^(Etc\/)?(UTC|UCT|GMT|Universal|Zulu)$/;
/** The simulation has no time zone database, so it only checks that a name looks like one from there. */
const zoneName =
  /^((Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Brazil|Canada|Chile|Etc|Europe|Indian|Mexico|Pacific|US)(\/[A-Z][\w+-]*)+|[CEMW]ET|[EHM]ST|[CEMP]ST\d[CEMP]DT|PRC|RO[CK]|GB|NZ|Japan|Singapore|Hongkong|Israel|Iran|Turkey|Poland|Portugal|Egypt|Iceland|Cuba)$/;
const jobPath = "spec.jobTemplate.spec";

export const cronJobs = defineKind<CronJob>({
  group: "batch",
  kind: "CronJob",
  resource: "cronjobs",
  subresources: ["status"],
  shortNames: ["cj"],
  categories: ["all"],
  watchCache: false,
  applyDefaults(cronJob) {
    const spec = (cronJob.spec ??= {});
    spec.concurrencyPolicy ||= "Allow";
    spec.suspend ??= false;
    spec.successfulJobsHistoryLimit ??= 3;
    spec.failedJobsHistoryLimit ??= 1;
    defaultPodTemplate(spec.jobTemplate?.spec?.template);
  },
  validate: ({ spec = {} }) => [
    ...validateSchedule(spec.schedule),
    ...validateNonNegative(spec.startingDeadlineSeconds, "spec.startingDeadlineSeconds"),
    ...validateTimeZone(spec.timeZone),
    ...validateOneOf(
      spec.concurrencyPolicy,
      ["Allow", "Forbid", "Replace"],
      "spec.concurrencyPolicy",
    ),
    ...validateJobTemplate(spec.jobTemplate?.spec),
    ...validateNonNegative(spec.successfulJobsHistoryLimit, "spec.successfulJobsHistoryLimit"),
    ...validateNonNegative(spec.failedJobsHistoryLimit, "spec.failedJobsHistoryLimit"),
  ],
  validateCreate: ({ metadata: { name = "" } = {} }) =>
    name.length > maxNameLength
      ? [fieldInvalid("metadata.name", name, `must be no more than ${maxNameLength} characters`)]
      : [],
  warnings: ({ spec: { timeZone = "UTC", jobTemplate } = {} }, old) => [
    ...templateWarnings(
      jobTemplate?.spec?.template,
      old?.spec?.jobTemplate?.spec?.template,
      `${jobPath}.template`,
    ),
    ...(utc.test(timeZone) ? [] : ["spec.timeZone is not simulated: the schedule is read as UTC"]),
    ...jobWarnings(jobTemplate?.spec, jobPath),
  ],
  columns: [
    name,
    at("Schedule", ".spec.schedule"),
    at("Timezone", ".spec.timeZone"),
    computed<CronJob>("Suspend", ({ spec }) => (spec?.suspend ? "True" : "False")),
    computed<CronJob>("Active", ({ status }) => String(status?.active?.length ?? 0)),
    computed<CronJob>("Last Schedule", ({ status }, now) =>
      status?.lastScheduleTime ? ageOf(status.lastScheduleTime, now) : none,
    ),
    age,
    ...wide(
      at("Containers", `.${jobPath}.template.spec.containers[*].name`),
      at("Images", `.${jobPath}.template.spec.containers[*].image`),
      computed("Selector", () => none),
    ),
  ],
});

function validateSchedule(schedule: string | undefined): FieldError[] {
  if (!schedule) return [fieldRequired("spec.schedule")];
  const invalid = (why: string) => [fieldInvalid("spec.schedule", schedule, why)];
  if (/^(CRON_)?TZ=/.test(schedule))
    return invalid("cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
  try {
    parseSchedule(schedule);
    return [];
  } catch (error) {
    return invalid(messageOf(error));
  }
}

function validateTimeZone(zone: string | undefined): FieldError[] {
  if (zone === undefined || utc.test(zone) || zoneName.test(zone)) return [];
  const why =
    zone === ""
      ? "timeZone must be nil or non-empty string"
      : zone.toLowerCase() === "local"
        ? "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones"
        : `unknown time zone ${zone}`;
  return [fieldInvalid("spec.timeZone", zone, why)];
}

function validateJobTemplate(spec: JobSpec = { template: {} }): FieldError[] {
  const errors = validateJobSpec(spec, jobPath);
  if (spec.selector) {
    errors.push(
      fieldInvalid(`${jobPath}.selector`, spec.selector, "`selector` will be auto-generated"),
    );
  }
  if (spec.manualSelector)
    errors.push(fieldNotSupported(`${jobPath}.manualSelector`, true, ["nil", "false"]));
  return errors;
}
