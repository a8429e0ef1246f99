import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import { labsStep, stepsFor } from "../build-tools/steps";
import { CommandFailed } from "../build-tools/run-node";
import { outdatedSteps, runSteps, type Step } from "../build-tools/run-steps";
import { root as platform } from "../root.mjs";

/** The project's folder. */
export const root = process.env.RECONCILE_ROOT ?? platform;

/** An installed package comes built, without what builds it. */
export const canBuild = existsSync(path.join(root, "scripts", "build.ts"));

/** A build that did not come to its end; `output` is what it said. */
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
export async function buildLabs(only: readonly string[] = [], begins = () => {}): Promise<void> {
  const isDue = (step: Step) => outdatedSteps(root, [step]).length > 0;
  if (!canBuild || !isDue(labsStep()) || !isDue(labsStep(only))) return;
  begins();
  await build([labsStep(only)]);
}

/**
 * The declarations that a student's editor gets, built first if they are out of date.
 *
 * @throws BuildFailed
 */
export async function builtApiTypes(): Promise<string> {
  if (canBuild) await build(stepsFor(["types"]));
  return readFileSync(path.join(root, "build", "api", "reconcile-api.d.ts"), "utf8");
}

/** @throws BuildFailed */
export async function buildCluster(): Promise<void> {
  if (canBuild) await build(stepsFor(["cluster"]));
}

/** @throws BuildFailed */
export async function buildSandbox(): Promise<void> {
  if (canBuild) await build(stepsFor(["sandbox"]));
}

async function build(steps: readonly Step[]): Promise<void> {
  try {
    await runSteps(root, outdatedSteps(root, steps), { atOnce: 1, ended: () => {} });
  } catch (error) {
    throw error instanceof CommandFailed ? new BuildFailed(error.output.trim()) : error;
  }
}

/** What the build wrote of a lab; undefined if there is no such lab. */
export function readManifest(lab: string): LabManifest | undefined {
  const file = path.join(root, "build", "labs", lab, "manifest.json");
  if (!/^[a-z0-9][a-z0-9-]*$/.test(lab) || !existsSync(file)) return undefined;
  return JSON.parse(readFileSync(file, "utf8")) as LabManifest;
}
