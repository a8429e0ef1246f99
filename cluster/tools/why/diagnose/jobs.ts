/** Why a Job does not finish, and why a CronJob starts no Job. */
import { getControllerOf, type CronJob, type Job, type Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { isActive } from "@/cluster/basics/objects/pod-state";
import { parseSchedule } from "@/cluster/kubernetes/apiserver/registry/batch/cron-schedule";
import { marksDeletion } from "@/cluster/live/causes/attribution";
import { dateAt, parseTime } from "@/cluster/basics/time";
import { exists, latestOf, previousOf } from "@/cluster/live/causes/ledger";
import type { Item } from "../archive";
import type { Causes, Draft, Story } from "../story";
import { counted, say, shown, verbatim } from "../words";
import { refusalFor, stalled } from "./control-plane";
import { inputsOfPod } from "./container-inputs";
import { podTrouble } from "./pods";
import { obstaclesOf, orStalled } from "./workloads";

const day = 86_400_000;

const conditionOf = ({ object }: Item<Job>, type: string) =>
  object.status?.conditions?.find((one) => one.type === type && one.status === "True");

const hasFinished = (job: Item<Job>) =>
  !!(conditionOf(job, "Complete") ?? conditionOf(job, "Failed"));

/** A pod that is deleted before it has ended counts as failed, unless a policy ignores that. */
function interruptions(story: Story, job: Item<Job>, failedAt: number): Draft[] {
  const rules = story.value(job.version, ".spec.podFailurePolicy.rules") ?? [];
  if ((rules as { action: string }[]).some(({ action }) => action === "Ignore")) return [];
  return story.ledger
    .all()
    .filter(({ kind, versions }) => kind === "Pod" && versions[0]!.text?.includes(job.of.uid))
    .flatMap((of) => {
      const marking = of.versions.find(marksDeletion);
      const isInterrupted =
        marking &&
        marking.time <= failedAt &&
        story.writer(marking)?.controller !== "JobController" &&
        /^(Pending|Running)$/.test(String(story.value(marking, ".status.phase")));
      return isInterrupted ? of : [];
    })
    .slice(-2)
    .map((of) => {
      const label = story.label(of);
      const text = say(
        `${label} was deleted before it had finished, which counts as a failure.`,
        `${label} 还没运行完就被删除了，这会被计为一次失败。`,
      );
      return story.finding(text, { of, because: [story.deletion(of)], topic: "jobRetries" });
    });
}

/** A Job that fails deletes its active pods, so this explains the last of them as it was before that. */
function stoppedPod(story: Story, job: Item<Job>): Causes {
  const marking = story.ledger
    .all()
    .filter(({ kind, versions }) => kind === "Pod" && versions[0]!.text?.includes(job.of.uid))
    .flatMap(({ versions }) => versions.find(marksDeletion) ?? [])
    .findLast((one) => story.writer(one)?.controller === "JobController");
  const pod = marking && story.item<Pod>(previousOf(marking));
  return (pod && story.during(marking, () => [podTrouble(story, pod)])) ?? [];
}

function failure(story: Story, job: Item<Job>, reason = "", message = ""): Draft {
  const { of, version } = job;
  const label = story.label(of);
  const limit = {
    DeadlineExceeded: "activeDeadlineSeconds",
    BackoffLimitExceeded: "backoffLimit",
  }[reason];
  const value = limit && story.value(version, `.spec.${limit}`);
  const text = limit
    ? say(
        `${label} has failed, because it exceeded its \`${limit}\` of ${value}.`,
        `${label} 超过了 \`${limit}\`（${value}），已经失败。`,
      )
    : say(`${label} has failed (${reason}).`, `${label} 已经失败（${reason}）。`);
  const rule = limit ?? (reason === "PodFailurePolicy" && "podFailurePolicy");
  const failedAt = story.setter(version, ".status.conditions[Failed]")?.time ?? Infinity;
  const because = [
    !!rule && story.field(job, `.spec.${rule}`),
    ...stoppedPod(story, job),
    // After its deadline, the Job stops its own pods.
    ...(reason === "DeadlineExceeded"
      ? []
      : [...interruptions(story, job, failedAt), ...obstaclesOf(story, job as never)]),
  ];
  const details = limit ? [] : [verbatim(message)];
  return story.finding(text, { of, because, details, topic: "jobRetries" });
}

export function jobTrouble(story: Story, job: Item<Job>): Draft | undefined {
  const { of, object } = job;
  if (conditionOf(job, "Complete")) return undefined;
  const failed = conditionOf(job, "Failed") ?? conditionOf(job, "FailureTarget");
  if (failed) return failure(story, job, failed.reason, failed.message);
  const label = story.label(of);
  const unfinished = (en: string, zh: string, because: Causes) =>
    story.finding(say(`${label} has not completed${en}.`, `${label} 没有完成${zh}。`), {
      of,
      because,
      topic: "jobs",
    });
  if (object.spec?.suspend)
    return unfinished(", because it is suspended", "，因为它被挂起了", [
      story.field(job, ".spec.suspend"),
    ]);
  if (object.spec?.parallelism === 0)
    return unfinished(
      ", because its `parallelism` of 0 allows no pod to run",
      "，因为 `parallelism` 为 0，不允许运行任何 Pod",
      [story.field(job, ".spec.parallelism")],
    );
  const obstacles = obstaclesOf(story, job as never);
  const running = story.ownedBy<Pod>(of, "pods").filter((pod) => isActive(pod.object));
  if (obstacles.some(Boolean) || !running[0])
    return unfinished("", "", orStalled(story, job, obstacles));
  const seconds = Math.round((story.moment.time - running[0].of.versions[0]!.time) / 1_000);
  const podLabel = story.label(running[0].of);
  const text = say(
    `${podLabel} was created ${counted(seconds, "second")} ago, and is still running. The cluster cannot see whether its program makes progress.`,
    `${podLabel} 创建于 ${seconds} 秒前，现在仍在运行。集群无法得知它的程序是否还有进展。`,
  );
  return unfinished("", "", [
    story.unknown(text, undefined, { because: inputsOfPod(story, running[0]) }),
  ]);
}

const nowOf = (story: Story) => parseTime(timestamp(0)) + story.live.sim.now;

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
export function comingRuns(story: Story, { object }: Item<CronJob>): Text {
  const [now, schedule] = [nowOf(story), shown(object.spec?.schedule)];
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

export function cronJobTrouble(story: Story, cronJob: Item<CronJob>): Draft | undefined {
  const { of, object } = cronJob;
  const { suspend, concurrencyPolicy, startingDeadlineSeconds, jobTemplate } = object.spec ?? {};
  const label = story.label(of);
  const found = (en: string, zh: string, because: Causes) =>
    story.finding(say(`${label} ${en}.`, `${label} ${zh}。`), { of, because, topic: "cronJobs" });
  const field = (name: string) => story.field(cronJob, `.spec.${name}`);
  if (suspend)
    return found("starts no Jobs, because it is suspended", "被挂起了，所以不会创建 Job", [
      field("suspend"),
    ]);
  const jobs = story.ownedBy<Job>(of, "batch/jobs");
  const now = nowOf(story);
  const { missed } = runsOf(object, now);
  if (missed === undefined) return lastRunTrouble(story, cronJob, jobs);
  const due = dateAt(missed).toISOString().slice(11, 19);
  const skipped = (en: string, zh: string, because: Causes) =>
    found(
      `has not started the run that was due at ${due}${en}`,
      `没有启动原定于 ${due} 的那次运行${zh}`,
      because,
    );
  const active = jobs.find(
    (job) => !hasFinished(job) && object.status?.active?.some(({ uid }) => uid === job.of.uid),
  );
  if (active && concurrencyPolicy === "Forbid")
    return skipped(
      `, because ${story.label(active.of)} is still active and its \`concurrencyPolicy\` is Forbid`,
      `，因为 ${story.label(active.of)} 还没有结束，而 \`concurrencyPolicy\` 是 Forbid`,
      [
        jobTrouble(story, active),
        jobTemplate?.spec?.activeDeadlineSeconds === undefined &&
          field("jobTemplate.spec.activeDeadlineSeconds"),
      ],
    );
  const obstacle = refusalFor(story, cronJob) || stalled(story, "controller-manager");
  if (obstacle) return skipped("", "", [obstacle]);
  if (startingDeadlineSeconds !== undefined && now - missed >= startingDeadlineSeconds * 1_000)
    return skipped(
      `, and skips it, because a run may start at most ${counted(startingDeadlineSeconds, "second")} late`,
      `，也不会再补上，因为每次运行最多只能推迟 ${startingDeadlineSeconds} 秒`,
      [field("startingDeadlineSeconds")],
    );
  return skipped("", "", orStalled(story, cronJob, []));
}

/** A CronJob can keep its schedule while its Jobs fail, or are replaced before they finish. */
function lastRunTrouble(
  story: Story,
  cronJob: Item<CronJob>,
  jobs: readonly Item<Job>[],
): Draft | undefined {
  const { of, object } = cronJob;
  const label = story.label(of);
  const found = (en: string, zh: string, because: Causes) =>
    story.finding(
      say(`${label} starts its Jobs, but ${en}.`, `${label} 在按时创建 Job，但${zh}。`),
      {
        of,
        because,
        topic: "cronJobs",
      },
    );
  const previous = story.ledger
    .all()
    .flatMap((one) => (one.kind === "Job" && story.last<Job>(one)) || [])
    .filter((job) => getControllerOf(job.object)?.uid === of.uid)
    .at(-2);
  const latest = jobs.at(-1);
  if (!latest || conditionOf(latest, "Complete")) return undefined;
  const isReplaced =
    previous &&
    !hasFinished(previous) &&
    !exists(previous.of) &&
    story.writer(latestOf(previous.of))?.controller === "CronJobController";
  if (object.spec?.concurrencyPolicy === "Replace" && isReplaced)
    return found(
      `it replaced ${story.label(previous.of)} before that had finished`,
      ` ${story.label(previous.of)} 还没完成就被替换了`,
      [story.field(cronJob, ".spec.concurrencyPolicy"), jobTrouble(story, latest)],
    );
  // A Job that has only just begun says less than a failed one before it.
  const failed =
    previous &&
    !hasFinished(latest) &&
    conditionOf(previous, "Failed") &&
    story.at<Job>(previous.of);
  const job = failed || latest;
  const name = story.label(job.of);
  return found(`${name} has not succeeded`, ` ${name} 还没有成功`, [jobTrouble(story, job)]);
}
