import { existsSync } from "node:fs";
import path from "node:path";
import type { ContentIssue } from "@/lib/content/issues/issue";
import { checkPredictions } from "@/lib/content/check/predictions";
import type { ContentFiles } from "@/lib/content/files/files";
import { localeOfText } from "@/lib/content/files/text-file";
import { readLessonText } from "@/lib/content/document/lesson-document";
import type { MdxDocument } from "@/lib/content/model/document";
import { predictionsIn } from "@/lib/content/document/predictions";
import {
  predictionScripts,
  replayedCommands,
  type ReplayedCommand,
} from "@/lib/content/document/replayed-commands";
import type { Mission } from "@/lib/contract/mission";
import { digest } from "@/lib/files";
import { buildCluster, ensureLabsBuilt, root } from "../../built-labs";
import { PassedBefore } from "../../checks/passed-before";
import { readClusterBundle } from "../../cluster/built";
import { loadMissions } from "../../missions/load";
import { FunctionProofs } from "./functions";
import { replay, type Terminal } from "./replay";

export type Target = Parameters<typeof replayedCommands>[1];

interface Script {
  readonly file: string;
  readonly commands: readonly ReplayedCommand[];
  /** The try-it whose cluster it runs on. */
  readonly tryIt?: Mission | undefined;
  /** A prediction's own run gets one try at each command, so that waiting cannot select a passing moment. */
  readonly isRunOnce?: boolean;
}

/**
 * Replays the `console` blocks that ask for it, on our cluster and on a real control plane, and proves the predictions and exercises.
 * Commands that passed on this machine are left out until they or the cluster change, unless CI is set.
 *
 * @param names the files to look at; those that are not lessons are ignored
 */
export async function replayLessons(
  files: ContentFiles,
  names: readonly string[],
  targets: readonly Target[] = ["simulated", "real"],
): Promise<{ issues: ContentIssue[]; skipped?: string }> {
  const issues: ContentIssue[] = [];
  const lessons = targets.length > 0 ? await lessonsIn(files, names) : [];
  const textsFor = (target: Target) => (targets.includes(target) ? lessons : []);
  const scriptsFor = (target: Target): Script[] =>
    textsFor(target)
      .map((text) => ({ file: text.file, commands: replayedCommands(text, target) }))
      .filter(({ commands }) => commands.length > 0);

  const functions = new FunctionProofs(root);
  for (const { file, tree } of textsFor("simulated")) {
    for (const prediction of predictionsIn(tree))
      if (prediction.run) issues.push(...(await functions.prove(file, prediction)));
  }
  issues.push(...(await exerciseIssues(textsFor("simulated"))));

  const simulated = [...scriptsFor("simulated"), ...(await proofsIn(textsFor("simulated")))];
  if (simulated.length > 0) {
    await buildCluster();
    const bundle = readClusterBundle();
    const { simulatedTerminal } = await import("./simulated-terminal");
    const open = async ({ tryIt, isRunOnce }: Script): Promise<Terminal> => ({
      ...(await simulatedTerminal(bundle, tryIt)),
      ...(isRunOnce && { patience: 0 }),
    });
    issues.push(...(await replayChanged(simulated, "simulated", bundle.version, open)));
  }

  const real = scriptsFor("real");
  if (real.length === 0) return { issues };
  const { controlPlaneSkipReason } = await import("../../control-plane/version");
  if (controlPlaneSkipReason) return { issues, skipped: controlPlaneSkipReason };
  const { startApiServer } = await import("../../control-plane/api-server");
  const { realTerminal } = await import("./real-terminal");
  let server: Awaited<ReturnType<typeof startApiServer>> | undefined;
  async function open(): Promise<Terminal> {
    server ??= await startApiServer({ controllers: true });
    // Pods are refused until the controller manager has created the default ServiceAccount.
    server.kubectl(["wait", "--for=create", "serviceaccount/default", "--timeout=5m"]);
    return realTerminal(server);
  }
  try {
    return { issues: [...issues, ...(await replayChanged(real, "real", "real", open))] };
  } finally {
    await server?.stop();
  }
}

/** The lessons that have something to run. One whose predictions are written wrongly is left to the check that reports that. */
async function lessonsIn(files: ContentFiles, names: readonly string[]): Promise<MdxDocument[]> {
  const lessons: MdxDocument[] = [];
  for (const file of names) {
    const locale = file.startsWith("content/") ? localeOfText(file) : undefined;
    const source = locale && (await files.read(file));
    if (!locale || !source || !/replay=|<Predict|<Exercise|^import /m.test(source)) continue;
    const { text } = await readLessonText(files, file, locale, source);
    if (!text || predictionsIn(text.tree).some(({ hasExpression }) => hasExpression)) continue;
    if (checkPredictions(text).length === 0) lessons.push(text);
  }
  return lessons;
}

async function exerciseIssues(lessons: readonly MdxDocument[]): Promise<ContentIssue[]> {
  const texts = lessons.filter(({ tree }) => JSON.stringify(tree).includes('"name":"Exercise"'));
  if (texts.length === 0) return [];
  // The grader's worker is built with the labs.
  if (!existsSync(path.join(root, "build", "grader", "trusted.mjs"))) await ensureLabsBuilt();
  const { openExerciseRunner, proveExercises } = await import("./exercises");
  const runner = await openExerciseRunner(root);
  try {
    return (await Promise.all(texts.map((text) => proveExercises(runner, text)))).flat();
  } finally {
    await runner.close();
  }
}

async function proofsIn(lessons: readonly MdxDocument[]): Promise<Script[]> {
  const scripts = lessons.flatMap((text) =>
    predictionScripts(text).map((script) => ({ ...script, file: text.file, isRunOnce: true })),
  );
  const ids = new Set(scripts.flatMap(({ tryIt }) => tryIt ?? []));
  const missions = ids.size > 0 ? await loadMissions((id) => ids.has(id)) : [];
  return scripts.flatMap(({ tryIt, ...script }): Script[] => {
    if (tryIt === undefined) return [script];
    const loaded = missions.find(({ id }) => id === tryIt);
    // The content check reports a try-it that is missing or has errors.
    return loaded?.ok ? [{ ...script, tryIt: loaded.value.mission }] : [];
  });
}

async function replayChanged(
  scripts: readonly Script[],
  target: Target,
  clusterVersion: string,
  open: (script: Script) => Promise<Terminal>,
): Promise<ContentIssue[]> {
  const passedBefore = new PassedBefore(root, { name: "_replays", digestOf: () => clusterVersion });
  const issues: ContentIssue[] = [];
  const seen = new Set<string>();
  for (const script of scripts) {
    const { file, commands, tryIt, isRunOnce } = script;
    // A translation with the same commands has the same key, and is not replayed again.
    const steps = commands.map((one) => ({ ...one, line: 0 }));
    const key = digest(target, JSON.stringify(isRunOnce ? { steps, tryIt } : steps));
    if (seen.has(key) || (!process.env.CI && passedBefore.checks(key) !== undefined)) continue;
    seen.add(key);
    const found = await replay(file, commands, await open(script));
    passedBefore.remember(key, found.length === 0 ? commands.length : undefined);
    issues.push(...found);
  }
  return issues;
}
