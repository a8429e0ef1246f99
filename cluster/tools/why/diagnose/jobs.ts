/** Why a Job does not finish, and why a CronJob starts no Job. */
import { getControllerOf, type CronJob, type Job, type Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { findIgnoredJobFields } from "@/cluster/basics/objects/ignored-job-fields";
import { isActive } from "@/cluster/basics/objects/pod-state";
import { parseSchedule } from "@/cluster/kubernetes/apiserver/registry/batch/cron-schedule";
import { marksDeletion } from "@/cluster/live/causes/attribution";
import { dateAt, parseTime } from "@/cluster/basics/time";
import { exists, latestOf, previousOf } from "@/cluster/live/causes/ledger";
import type { ObjectSnapshot } from "../archive";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatCount, say, formatValue, verbatim } from "../words";
import { refusalFor, explainStall } from "./control-plane";
import { inputsOfPod, subjectsOf } from "./container-inputs";
import { diagnosePod } from "./pods";
import { explainStandIn } from "./programs";
import { obstaclesOf, orStalled } from "./workloads";

const day = 86_400_000;

const conditionOf = ({ object }: ObjectSnapshot<Job>, type: string) =>
  object.status?.conditions?.find((one) => one.type === type && one.status === "True");

const hasFinished = (job: ObjectSnapshot<Job>) =>
  !!(conditionOf(job, "Complete") ?? conditionOf(job, "Failed"));

/** A pod that is deleted before it has ended counts as failed. */
function explainInterruptions(
  builder: ExplanationBuilder,
  job: ObjectSnapshot<Job>,
  failedAt: number,
): PendingStep[] {
  return builder.ledger
    .all()
    .filter(({ kind, versions }) => kind === "Pod" && versions[0]!.text?.includes(job.tracked.uid))
    .flatMap((tracked) => {
      const deletionWrite = tracked.versions.find(marksDeletion);
      const isInterrupted =
        deletionWrite &&
        deletionWrite.time <= failedAt &&
        builder.writer(deletionWrite)?.controller !== "JobController" &&
        /^(Pending|Running)$/.test(String(builder.value(deletionWrite, ".status.phase")));
      return isInterrupted ? tracked : [];
    })
    .slice(-2)
    .map((tracked) => {
      const label = builder.label(tracked);
      const text = say(
        `${label} was deleted before it had finished, which counts as a failure.`,
        `${label} 还没运行完就被删除了，这会被计为一次失败。`,
      );
      return builder.finding(text, {
        tracked,
        because: [builder.deletion(tracked)],
        topic: "jobRetries",
      });
    });
}

/** A Job that fails deletes its active pods, so this explains the last of them as it was before that. */
function explainStoppedPod(builder: ExplanationBuilder, job: ObjectSnapshot<Job>): Causes {
  const deletionWrite = builder.ledger
    .all()
    .filter(({ kind, versions }) => kind === "Pod" && versions[0]!.text?.includes(job.tracked.uid))
    .flatMap(({ versions }) => versions.find(marksDeletion) ?? [])
    .findLast((one) => builder.writer(one)?.controller === "JobController");
  const pod = deletionWrite && builder.item<Pod>(previousOf(deletionWrite));
  return (pod && builder.during(deletionWrite, () => [diagnosePod(builder, pod)])) ?? [];
}

/** On a real cluster, each of these fields could have given the Job another end. */
const explainIgnoredFields = (
  builder: ExplanationBuilder,
  job: ObjectSnapshot<Job>,
): PendingStep[] =>
  findIgnoredJobFields(job.object.spec).map((name) => {
    const text = say(
      `\`${name}\` is not simulated, so the Job runs as if it were not set.`,
      `\`${name}\` 没有被模拟，Job 会按未设置该字段的方式运行。`,
    );
    return builder.finding(text, { because: [builder.field(job, `.spec.${name}`)] });
  });

function explainFailure(
  builder: ExplanationBuilder,
  job: ObjectSnapshot<Job>,
  reason = "",
  message = "",
): PendingStep {
  const { tracked, version } = job;
  const label = builder.label(tracked);
  const limit = {
    DeadlineExceeded: "activeDeadlineSeconds",
    BackoffLimitExceeded: "backoffLimit",
  }[reason];
  const value = limit && builder.value(version, `.spec.${limit}`);
  const text = limit
    ? say(
        `${label} has failed, because it exceeded its \`${limit}\` of ${value}.`,
        `${label} 超过了 \`${limit}\`（${value}），已经失败。`,
      )
    : say(`${label} has failed (${reason}).`, `${label} 已经失败（${reason}）。`);
  const failedAt = builder.setter(version, ".status.conditions[Failed]")?.time ?? Infinity;
  const because = [
    !!limit && builder.field(job, `.spec.${limit}`),
    ...explainIgnoredFields(builder, job),
    ...explainStoppedPod(builder, job),
    // After its deadline, the Job stops its own pods.
    ...(reason === "DeadlineExceeded"
      ? []
      : [...explainInterruptions(builder, job, failedAt), ...obstaclesOf(builder, job as never)]),
  ];
  const details = limit ? [] : [verbatim(message)];
  return builder.finding(text, { tracked, because, details, topic: "jobRetries" });
}

export function diagnoseJob(
  builder: ExplanationBuilder,
  job: ObjectSnapshot<Job>,
): PendingStep | undefined {
  const { tracked, object } = job;
  if (conditionOf(job, "Complete")) return undefined;
  const failed = conditionOf(job, "Failed") ?? conditionOf(job, "FailureTarget");
  if (failed) return explainFailure(builder, job, failed.reason, failed.message);
  const label = builder.label(tracked);
  const reportUnfinished = (en: string, zh: string, because: Causes) =>
    builder.finding(say(`${label} has not completed${en}.`, `${label} 没有完成${zh}。`), {
      tracked,
      because: [...because, ...explainIgnoredFields(builder, job)],
      topic: "jobs",
    });
  if (object.spec?.suspend) {
    return reportUnfinished(", because it is suspended", "，因为它被挂起了", [
      builder.field(job, ".spec.suspend"),
    ]);
  }
  if (object.spec?.parallelism === 0) {
    return reportUnfinished(
      ", because its `parallelism` of 0 allows no pod to run",
      "，因为 `parallelism` 为 0，不允许运行任何 Pod",
      [builder.field(job, ".spec.parallelism")],
    );
  }
  const obstacles = obstaclesOf(builder, job as never);
  const running = builder.ownedBy<Pod>(tracked, "pods").filter((pod) => isActive(pod.object));
  if (obstacles.some(Boolean) || !running[0])
    return reportUnfinished("", "", orStalled(builder, job, obstacles));
  const standIns = subjectsOf(running[0]).flatMap((one) => explainStandIn(builder, one) ?? []);
  if (standIns.length > 0) return reportUnfinished("", "", standIns);
  const seconds = Math.round((builder.moment.time - running[0].tracked.versions[0]!.time) / 1_000);
  const podLabel = builder.label(running[0].tracked);
  const text = say(
    `${podLabel} was created ${formatCount(seconds, "second")} ago, and is still running. The cluster cannot see whether its program makes progress.`,
    `${podLabel} 创建于 ${seconds} 秒前，现在仍在运行。集群无法得知它的程序是否还有进展。`,
  );
  return reportUnfinished("", "", [
    builder.unknown(text, undefined, { because: inputsOfPod(builder, running[0]) }),
  ]);
}

const nowOf = (builder: ExplanationBuilder) => parseTime(timestamp(0)) + builder.live.sim.now;

/** The latest scheduled time that has passed without a Job, and the next two, as Unix times in ms. */
function runsOf({ metadata, spec, status }: CronJob, now: number) {
  const next = parseSchedule(spec?.schedule ?? "");
  const last = parseTime(status?.lastScheduleTime ?? metadata?.creationTimestamp);
  let missed: number | undefined;
  // Anyone can write a status, and a time in the distant past would keep this loop busy for hours.
  let time = next(Math.max(last, now - day));
  for (; time <= now; time = next(time)) missed = time;
  return { missed, coming: time === Infinity ? [] : [time, next(time)].filter(Number.isFinite) };
}

/** A schedule may not mean what its author thinks, and its next runs show that. */
export function comingRuns(builder: ExplanationBuilder, { object }: ObjectSnapshot<CronJob>): Text {
  const now = nowOf(builder);
  const schedule = formatValue(object.spec?.schedule);
  const [present, ...times] = [now, ...runsOf(object, now).coming].map((time) =>
    dateAt(time).toISOString().replace(/\.\d+/, ""),
  );
  return times.length > 0
    ? say(
        `Its \`.spec.schedule\` is ${schedule}, so its next runs are at ${times.join(" and ")}. It is now ${present}.`,
        `它的 \`.spec.schedule\` 是 ${schedule}，所以接下来的运行时间是 ${times.join(" 和 ")}，而现在是 ${present}。`,
      )
    : say(
        `Its \`.spec.schedule\` is ${schedule}, which matches no date.`,
        `它的 \`.spec.schedule\` 是 ${schedule}，没有任何日期与之匹配。`,
      );
}

export function diagnoseCronJob(
  builder: ExplanationBuilder,
  cronJob: ObjectSnapshot<CronJob>,
): PendingStep | undefined {
  const { tracked, object } = cronJob;
  const { suspend, concurrencyPolicy, startingDeadlineSeconds, jobTemplate } = object.spec ?? {};
  const label = builder.label(tracked);

  const report = (en: string, zh: string, because: Causes) =>
    builder.finding(say(`${label} ${en}.`, `${label} ${zh}。`), {
      tracked,
      because,
      topic: "cronJobs",
    });
  const field = (name: string) => builder.field(cronJob, `.spec.${name}`);

  if (suspend) {
    return report("starts no Jobs, because it is suspended", "被挂起了，所以不会创建 Job", [
      field("suspend"),
    ]);
  }

  const jobs = builder.ownedBy<Job>(tracked, "batch/jobs");
  const now = nowOf(builder);
  const { missed } = runsOf(object, now);
  if (missed === undefined) return diagnoseLastRun(builder, cronJob, jobs);
  const due = dateAt(missed).toISOString().slice(11, 19);

  const reportSkipped = (en: string, zh: string, because: Causes) =>
    report(
      `has not started the run that was due at ${due}${en}`,
      `没有启动原定于 ${due} 的那次运行${zh}`,
      because,
    );
  const active = jobs.find(
    (job) => !hasFinished(job) && object.status?.active?.some(({ uid }) => uid === job.tracked.uid),
  );
  if (active && concurrencyPolicy === "Forbid") {
    return reportSkipped(
      `, because ${builder.label(active.tracked)} is still active and its \`concurrencyPolicy\` is Forbid`,
      `，因为 ${builder.label(active.tracked)} 还没有结束，而 \`concurrencyPolicy\` 是 Forbid`,
      [
        diagnoseJob(builder, active),
        jobTemplate?.spec?.activeDeadlineSeconds === undefined &&
          field("jobTemplate.spec.activeDeadlineSeconds"),
      ],
    );
  }

  const obstacle = refusalFor(builder, cronJob) || explainStall(builder, "controller-manager");
  if (obstacle) return reportSkipped("", "", [obstacle]);
  if (startingDeadlineSeconds !== undefined && now - missed >= startingDeadlineSeconds * 1_000) {
    return reportSkipped(
      `, and skips it, because a run may start at most ${formatCount(startingDeadlineSeconds, "second")} late`,
      `，也不会再补上，因为每次运行最多只能推迟 ${startingDeadlineSeconds} 秒`,
      [field("startingDeadlineSeconds")],
    );
  }
  return reportSkipped("", "", orStalled(builder, cronJob, []));
}

/** A CronJob can keep its schedule while its Jobs fail, or are replaced before they finish. */
function diagnoseLastRun(
  builder: ExplanationBuilder,
  cronJob: ObjectSnapshot<CronJob>,
  jobs: readonly ObjectSnapshot<Job>[],
): PendingStep | undefined {
  const { tracked, object } = cronJob;
  const label = builder.label(tracked);
  const report = (en: string, zh: string, because: Causes) =>
    builder.finding(
      say(`${label} starts its Jobs, but ${en}.`, `${label} 在按时创建 Job，但${zh}。`),
      {
        tracked,
        because,
        topic: "cronJobs",
      },
    );
  const previous = builder.ledger
    .all()
    .flatMap((one) => (one.kind === "Job" && builder.last<Job>(one)) || [])
    .filter((job) => getControllerOf(job.object)?.uid === tracked.uid)
    .at(-2);
  const latest = jobs.at(-1);
  if (!latest || conditionOf(latest, "Complete")) return undefined;
  const isReplaced =
    previous &&
    !hasFinished(previous) &&
    !exists(previous.tracked) &&
    builder.writer(latestOf(previous.tracked))?.controller === "CronJobController";
  if (object.spec?.concurrencyPolicy === "Replace" && isReplaced) {
    return report(
      `it replaced ${builder.label(previous.tracked)} before that had finished`,
      ` ${builder.label(previous.tracked)} 还没完成就被替换了`,
      [builder.field(cronJob, ".spec.concurrencyPolicy"), diagnoseJob(builder, latest)],
    );
  }
  // A Job that has only just begun says less than a failed one before it.
  const failed =
    previous &&
    !hasFinished(latest) &&
    conditionOf(previous, "Failed") &&
    builder.at<Job>(previous.tracked);
  const job = failed || latest;
  const name = builder.label(job.tracked);
  return report(`${name} has not succeeded`, ` ${name} 还没有成功`, [diagnoseJob(builder, job)]);
}
