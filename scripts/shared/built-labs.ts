import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import { courseSteps } from "../build-tools/course-steps";
import { course, root } from "../build-tools/project";
import { CommandFailed } from "../build-tools/run-node";
import { outdatedSteps, runSteps, type OutdatedStep, type Step } from "../build-tools/run-steps";
import { sourceDigests } from "../build-tools/source-digests";
import { labsStep, steps, stepsFor } from "../build-tools/steps";

export { root };

/** Outside a course, an installed package comes built and has nothing to build. */
export const canBuild = course !== undefined || existsSync(path.join(root, "scripts", "build.ts"));

/** The students' package has no labs, and gets them only from a site. */
export const hasOwnLabs = (): boolean => existsSync(path.join(root, "labs"));

/** The named step of this project's build, and the steps that it needs. */
export function projectSteps(name: string): Step[] {
  return stepsFor([name], course ? courseSteps(root, course) : steps);
}

/** A build that failed. `output` is what it printed. */
export class BuildFailed extends Error {
  readonly output: string;

  constructor(output: string) {
    super("the labs could not be built");
    this.output = output;
  }
}

/**
 * Builds the labs and the grader where they have changed, without adding to a command's output.
 *
 * @param only the labs that are needed; all of them if empty
 * @param begins called only if there is something to build
 * @throws BuildFailed
 */
export async function ensureLabsBuilt(
  only: readonly string[] = [],
  begins = () => {},
): Promise<void> {
  const stepsToBuild = (ids: readonly string[]) =>
    course ? stepsFor(["labs"], courseSteps(root, course, ids)) : [labsStep(ids)];
  const digestOf = sourceDigests(root);
  const findDue = (ids: readonly string[]) => outdatedSteps(root, stepsToBuild(ids), digestOf);
  const due = canBuild && findDue([]).length > 0 ? findDue(only) : [];
  if (due.length === 0) return;
  begins();
  await run(due);
}

/**
 * The declarations that a student's editor gets, built first if they are out of date.
 *
 * @throws BuildFailed
 */
export async function builtApiTypes(): Promise<string> {
  if (canBuild) await build(projectSteps("types"));
  return readFileSync(path.join(root, "build", "api", "reconcile-api.d.ts"), "utf8");
}

/** @throws BuildFailed */
export async function buildCluster(): Promise<void> {
  if (canBuild) await build(projectSteps("cluster"));
}

/** @throws BuildFailed */
export async function buildSandbox(): Promise<void> {
  if (canBuild) await build(projectSteps("sandbox"));
}

function build(wanted: readonly Step[]): Promise<void> {
  return run(outdatedSteps(root, wanted));
}

async function run(due: readonly OutdatedStep[]): Promise<void> {
  try {
    await runSteps(root, due, { atOnce: 1, ended: () => {} });
  } catch (error) {
    throw error instanceof CommandFailed ? new BuildFailed(error.output.trim()) : error;
  }
}

export const manifestOf = (lab: string): string =>
  path.join(root, "build", "labs", lab, "manifest.json");

/** Reads a lab's built manifest. Returns undefined if there is no such lab. */
export function readManifest(lab: string): LabManifest | undefined {
  const file = manifestOf(lab);
  if (!/^[a-z0-9][a-z0-9-]*$/.test(lab) || !existsSync(file)) return undefined;
  return JSON.parse(readFileSync(file, "utf8")) as LabManifest;
}
