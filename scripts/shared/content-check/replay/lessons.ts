import { existsSync } from "node:fs";
import path from "node:path";
import type { ContentIssue } from "@/lib/content/issues/issue";
import { localeOfText } from "@/lib/content/files/text-file";
import type { ReplayedCommand } from "@/lib/content/document/replayed-commands";
import type { Mission } from "@/lib/contract/mission";
import { digest } from "@/lib/files";
import { buildCluster, ensureLabsBuilt } from "../../built-labs";
import { digestSharedInputs } from "../../checks/passed-before";
import { readClusterBundle } from "../../cluster/built";
import { proveOnce, reuseCheck, type SavedChecks } from "../saved-checks";
import type { Claims, Target } from "./claims";
import type { ExerciseRunner } from "./exercises";
import { FunctionProofs } from "./functions";
import { replay, type Terminal } from "./replay";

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
 * A proof that has passed on this machine is left out until its claim or its code changes, unless CI is set.
 *
 * @param names the files to look at; those that are not lessons are ignored
 * @param missions the try-its on which predictions can run
 */
export async function replayLessons(
  checks: SavedChecks,
  names: readonly string[],
  missions: readonly Mission[],
  targets: readonly Target[] = ["simulated", "real"],
): Promise<{ issues: ContentIssue[]; skipped?: string }> {
  const issues: ContentIssue[] = [];
  const lessons = targets.length > 0 ? await claimsIn(checks, names) : [];
  const textsFor = (target: Target) => (targets.includes(target) ? lessons : []);
  const scriptsFor = (target: Target): Script[] =>
    textsFor(target)
      .map(({ file, replayed }) => ({ file, commands: replayed[target] }))
      .filter(({ commands }) => commands.length > 0);

  const proofs = new FunctionProofs(checks);
  for (const { file, functions } of textsFor("simulated"))
    for (const claim of functions) issues.push(...(await proofs.prove(file, claim)));
  issues.push(...(await exerciseIssues(checks, textsFor("simulated"))));

  const simulated = [...scriptsFor("simulated"), ...proofsIn(textsFor("simulated"), missions)];
  if (simulated.length > 0) {
    await buildCluster();
    const bundle = readClusterBundle();
    const open = async ({ tryIt, isRunOnce }: Script): Promise<Terminal> => {
      const { simulatedTerminal } = await import("./simulated-terminal");
      return { ...(await simulatedTerminal(bundle, tryIt)), ...(isRunOnce && { patience: 0 }) };
    };
    issues.push(...(await replayChanged(checks, simulated, "simulated", bundle.version, open)));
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
    return { issues: [...issues, ...(await replayChanged(checks, real, "real", "real", open))] };
  } finally {
    await server?.stop();
  }
}

/** The claims of the lessons that have something to run. */
async function claimsIn(checks: SavedChecks, names: readonly string[]): Promise<Claims[]> {
  const found: Claims[] = [];
  for (const file of names) {
    const source =
      file.startsWith("content/") && localeOfText(file) && (await checks.files.read(file));
    if (!source || !/replay=|<Predict|<Exercise|^import /m.test(source)) continue;

    const { claims } = await reuseCheck(checks, `claims ${file}`, async (files) => {
      const { readClaims } = await import("./claims");
      return readClaims(files, file);
    });
    if (claims) found.push(claims);
  }
  return found;
}

async function exerciseIssues(
  checks: SavedChecks,
  lessons: readonly Claims[],
): Promise<ContentIssue[]> {
  const { root, files } = checks;
  if (!lessons.some(({ exercises }) => exercises)) return [];
  // The grader's worker is built with the labs.
  if (!existsSync(path.join(root, "build", "grader", "trusted.mjs"))) await ensureLabsBuilt();
  const runsOn = digestSharedInputs(root);
  const issues: ContentIssue[] = [];
  let runner: ExerciseRunner | undefined;

  async function prove(file: string): Promise<ContentIssue[]> {
    const { readLesson } = await import("./claims");
    const { openExerciseRunner, proveExercises } = await import("./exercises");
    const { text } = await readLesson(files, file);
    runner ??= await openExerciseRunner(root);
    return proveExercises(runner, text!);
  }

  try {
    for (const { file, exercises: key } of lessons) {
      if (!key) continue;
      issues.push(
        ...(await proveOnce(checks, { kind: "_exercises", key, runsOn }, () => prove(file))),
      );
    }
    return issues;
  } finally {
    await runner?.close();
  }
}

function proofsIn(lessons: readonly Claims[], missions: readonly Mission[]): Script[] {
  return lessons.flatMap(({ file, scripts }) =>
    scripts.flatMap(({ tryIt: id, commands }): Script[] => {
      const tryIt = missions.find((mission) => mission.id === id);
      // The content check reports a try-it that is missing or has errors.
      return id === undefined || tryIt ? [{ file, commands, tryIt, isRunOnce: true }] : [];
    }),
  );
}

async function replayChanged(
  checks: SavedChecks,
  scripts: readonly Script[],
  target: Target,
  clusterVersion: string,
  open: (script: Script) => Promise<Terminal>,
): Promise<ContentIssue[]> {
  const issues: ContentIssue[] = [];
  const seen = new Set<string>();
  for (const script of scripts) {
    const { file, commands, tryIt, isRunOnce } = script;
    // A translation with the same commands has the same key, and is not replayed again.
    const steps = commands.map((one) => ({ ...one, line: 0 }));
    const key = digest(target, JSON.stringify(isRunOnce ? { steps, tryIt } : steps));
    if (seen.has(key)) continue;
    seen.add(key);
    const proof = { kind: "_replays", key, runsOn: clusterVersion };
    issues.push(
      ...(await proveOnce(checks, proof, async () => replay(file, commands, await open(script)))),
    );
  }
  return issues;
}
