/** The steps that test whether a fix lasts. */
import type { Pod } from "@reconcile/api";
import { labOfBug } from "@/lib/contract/mission";
import type { FixReview, FixReviewStep } from "@/lib/contract/fix-review";
import type { Text } from "@/lib/contract/text";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { homeOf, swappableParts } from "@/cluster/live/swappable-parts";
import { lastLine } from "../explanation";
import type { HiddenCommands } from "../setup";
import { fixReviewWords } from "./words";

export interface DurabilityCheck {
  readonly text: Text;
  /** Resolves to the error, if the step fails. */
  run(): Promise<Text | undefined>;
}

interface Stage {
  readonly live: LiveCluster;
  readonly hidden: HiddenCommands;
}

/** In virtual seconds. It is longer than a pod's default grace period. */
const longestShutdown = 45;
/** A command that has not ended after this many virtual ms has failed. */
const longestCommand = 180_000;

/** The mission's own steps, a restart of the part that had a bug, and new pods. */
export function listDurabilityChecks(
  review: FixReview,
  bugs: readonly string[],
  stage: Stage,
): DurabilityCheck[] {
  const parts = swappableParts.filter(({ lab }) => bugs.some((bug) => labOfBug(bug) === lab));
  return [
    ...review.tomorrow.map((step) => ({ text: step.text, run: () => runCommands(step, stage) })),
    ...parts.map(({ runsIn }) => ({
      text: { en: "The processes that run your code restart", zh: "运行你的代码的进程重启" },
      run: () => restart(runsIn, stage),
    })),
    ...(review.replacePods && podsOf(stage).length > 0
      ? [
          {
            text: { en: "Every pod is replaced", zh: "所有 Pod 都被替换" },
            run: () => replacePods(stage),
          },
        ]
      : []),
  ];
}

async function runCommands(
  { run, mustFail, cleanUp }: FixReviewStep,
  stage: Stage,
): Promise<Text | undefined> {
  let error = await firstError(run, stage);
  for (const line of mustFail) {
    if (error === undefined && (await firstError([line], stage)) === undefined)
      error = fixReviewWords.commandSucceeded(line);
  }
  for (const line of cleanUp) await firstError([line], stage);
  return error;
}

/** Runs commands until one fails, and describes that failure. */
async function firstError(
  lines: readonly string[],
  { live, hidden }: Stage,
): Promise<Text | undefined> {
  for (const line of lines) {
    const timeout = live.sim.clock.sleep(longestCommand).then(() => undefined);
    const result = await Promise.race([hidden.probe(line), timeout]);
    if (!result) return fixReviewWords.commandHung(line);
    if (result.error === undefined) continue;
    // kubectl exec ends with a line that only repeats the exit code.
    const output = `${result.output}\n${result.error}`.replace(/^command terminated .*/m, "");
    return fixReviewWords.commandFailed(line, lastLine(output));
  }
  return undefined;
}

async function restart(homes: readonly string[], { live }: Stage): Promise<undefined> {
  for (const name of live.cluster.processes)
    if (homes.includes(homeOf(name))) live.faults.kill(name);
  // The supervisor starts them again within three seconds.
  await live.sim.clock.sleep(5_000);
}

/** Only a node's kubelet can finish a pod's deletion, so those on a dead node are left out. */
const podsOf = ({ live }: Stage): Pod[] =>
  live.stored
    .list<Pod>("pods")
    .filter(
      ({ metadata, spec }) =>
        metadata?.namespace !== "kube-system" &&
        !live.faults.has("power-off", spec?.nodeName ?? ""),
    );

async function replacePods(stage: Stage): Promise<Text | undefined> {
  const old = podsOf(stage).map(({ metadata }) => metadata!);
  const run = old.map(
    ({ name, namespace }) =>
      `kubectl delete pod ${name} -n ${namespace} --wait=false --ignore-not-found`,
  );
  const error = await firstError(run, stage);
  const remain = () =>
    podsOf(stage).some(({ metadata }) => old.some(({ uid }) => uid === metadata?.uid));
  for (let waited = 0; error === undefined && waited < longestShutdown && remain(); waited++)
    await stage.live.sim.clock.sleep(1_000);
  return error;
}
