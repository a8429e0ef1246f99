/** The built exercises "Break it". ./break-it-access.ts decides who may open them. */
import { isStaticSite } from "@/lib/browser/site-url";
import type { CatalogLab } from "@/lib/classes/model/catalog";
import { ensureBug } from "@/lib/classes/work/break-it";
import { projectPath } from "@/lib/content/files/root";
import {
  type BreakIt,
  breakItFiles,
  breakItId,
  type Bug,
  listFirstBugs,
  parseBreakItId,
  testFile,
} from "@/lib/contract/break-it";
import type { LabManifest } from "@/lib/contract/lab";
import type { Database } from "@/lib/db";
import { readText } from "@/lib/files";
import { Problem } from "@/lib/i18n/problem";
import { allLabs, findLab } from "./labs";
import { loadSitePolicy } from "./reference-policy";

const points = 10;

const readBuilt = (lab: string, name: string): string | undefined =>
  readText(projectPath(`build/labs/${lab}/${name}`));

/** A manifest is read once in production, and again for each request in development. Its exercise follows it. */
const exercises = new WeakMap<LabManifest, BreakIt | undefined>();

export async function breakItOf(lab: LabManifest): Promise<BreakIt | undefined> {
  if (!exercises.has(lab)) {
    const json = readBuilt(lab.id, breakItFiles.manifest);
    exercises.set(lab, json === undefined ? undefined : (JSON.parse(json) as BreakIt));
  }
  return exercises.get(lab);
}

export async function findBreakIt(labId: string): Promise<BreakIt | undefined> {
  const lab = await findLab(labId);
  return lab ? breakItOf(lab) : undefined;
}

/** An exercise, and the bug that was chosen for practice. Without one, each user has their own. */
export interface ChosenBreakIt {
  readonly exercise: BreakIt;
  readonly bug?: Bug;
}

/** The exercise that drafts and submissions store under this id. */
export async function findChosenBreakIt(id: string): Promise<ChosenBreakIt | undefined> {
  const parsed = parseBreakItId(id);
  const exercise = parsed && (await findBreakIt(parsed.lab));
  if (!parsed || !exercise) return undefined;
  if (parsed.bug === undefined) return { exercise };
  const bug = exercise.bugs.find(({ number }) => number === parsed.bug);
  return bug && { exercise, bug };
}

/** Whether pages should link to the lab's exercise: it has one, and the site's policy lets students reach it. */
export async function offersBreakIt(lab: LabManifest): Promise<boolean> {
  const { references, heldLabs } = await loadSitePolicy();
  const needsPass = references === "after-pass" || heldLabs.has(lab.id);
  const isReachable = references !== "never" && !(needsPass && isStaticSite());
  return isReachable && (await breakItOf(lab)) !== undefined;
}

const numbersOf = (bugs: readonly Bug[]): number[] => bugs.map(({ number }) => number);

/** @param drawable the bugs that a user without one may get */
export async function ownBug(
  db: Database,
  userId: string,
  { lab, bugs }: BreakIt,
  drawable = bugs,
): Promise<Bug> {
  const candidates = numbersOf(listFirstBugs(drawable));
  const drawn = await ensureBug(db, userId, lab, numbersOf(bugs), candidates);
  return bugs.find(({ number }) => number === drawn)!;
}

/** The script that grades the exercise. It contains the solutions, so the caller must admit the viewer. */
export async function readBreakItBundle({ lab }: BreakIt): Promise<string> {
  const bundle = readBuilt(lab, breakItFiles.bundle);
  if (bundle === undefined) throw new Problem("not-found");
  return bundle;
}

/** The exercise as a lab whose only file is the test. Students can read their submissions, so these never store the component. */
export function submittedLab(exercise: BreakIt, id = breakItId(exercise.lab)): CatalogLab {
  const { version, title, groups, tests, starter } = exercise;
  return {
    id,
    version,
    title,
    points,
    groups,
    tests,
    files: [{ path: testFile }],
    starter: { [testFile]: starter[testFile] ?? "" },
  };
}

/** These labs, or else all built ones, each with its exercise if it has one. */
export async function labsWithBreakIt(labs?: readonly LabManifest[]): Promise<CatalogLab[]> {
  return Promise.all(
    (labs ?? (await allLabs())).map(async (lab) => {
      const exercise = await breakItOf(lab);
      if (!exercise) return lab;
      const stagesByBug = exercise.bugs.map(({ neededStages }) => neededStages);
      return { ...lab, breakIt: { ...submittedLab(exercise), stagesByBug } };
    }),
  );
}
