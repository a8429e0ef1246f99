/**
 * Decides who may open "Break it", whose code is nearly a lab's reference solution. The code of the
 * stages that the server has verified for a student gives nothing away. So their class does not
 * withhold it, and opening it is no view of the reference.
 */
import type { Viewer } from "@/lib/auth/viewer";
import type { Decision } from "@/lib/classes/secrecy/decide";
import { recordReferenceView } from "@/lib/classes/secrecy/reference-views";
import { listOwnBugs } from "@/lib/classes/work/break-it";
import { type BreakIt, type Bug, listFirstBugs } from "@/lib/contract/break-it";
import { listMissingStages } from "@/lib/contract/break-it-stages";
import {
  areFinished,
  computeLabStatus,
  computeStatus,
  type LabStatus,
} from "@/lib/contract/stage-status";
import { milestoneStages } from "@/lib/contract/stages";
import { database } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/break-it";
import * as withheld from "@/lib/i18n/messages/withheld";
import { Problem } from "@/lib/i18n/problem";
import { getProgress, listGradeEvidence } from "@/lib/progress";
import type { GradeEvidence } from "@/lib/progress/grade-evidence";
import { ownBug } from "./break-it";
import { classSite } from "./classes";
import { decideSolutions } from "./reference-access";
import { requireLab } from "./require-lab";

interface Rights {
  /** The decision about the lab's whole solution. */
  readonly decision: Decision;
  /** Their status in the lab, from the server's grades alone. */
  readonly verified: LabStatus;
  /** The bugs that they may open. */
  readonly open: readonly Bug[];
}

export interface Admission {
  readonly bug: Bug;
  /** The files that the viewer does not get, because their stages are not verified. */
  readonly hiddenFiles: readonly string[];
  /** The numbers of all bugs that they may open. */
  readonly openBugs: readonly number[];
}

const listReached = (bugs: readonly Bug[], status: LabStatus): Bug[] =>
  bugs.filter(({ neededStages }) => areFinished(status, neededStages));

/** @param grades the viewer's, at least those in the exercise's lab */
async function computeRights(
  { lab, bugs }: BreakIt,
  decision: Decision,
  grades: readonly GradeEvidence[],
): Promise<Rights> {
  const { groups } = await requireLab(lab);
  const evidence = grades.flatMap((grade) => (grade.lab === lab ? grade.evidence : []));
  const verified = computeStatus({ stages: groups }, evidence);

  if (decision === "open") return { decision, verified, open: bugs };
  // Verified stages lift a class's or an author's hold, but not the site's policy.
  const isPolicy = decision.reason === "never" || decision.reason === "after-pass";
  return { decision, verified, open: isPolicy ? [] : listReached(bugs, verified) };
}

/** Throws unless the viewer may open one of these bugs. */
async function requireOpen(
  viewer: Viewer | null,
  lab: string,
  { decision, verified, open }: Rights,
  bugs: readonly Bug[],
): Promise<void> {
  if (decision === "open" || bugs.some((bug) => open.includes(bug))) return;
  const { reason } = decision;
  if (reason === "never" || reason === "after-pass") {
    const text = { en: messages.en.refusals[reason], zh: messages.zh.refusals[reason] };
    throw new Problem("withheld", { hold: reason }, text);
  }

  const stages = listMissingStages(
    await requireLab(lab),
    bugs.map(({ neededStages }) => neededStages),
    (id) => areFinished(verified, [id]),
  );
  const describe = (words: typeof withheld.en): string =>
    viewer ? words.exercise(stages) : words.signIn(words.exercise(stages));
  const text = { en: describe(withheld.en), zh: describe(withheld.zh) };
  throw new Problem("withheld", { hold: reason }, text);
}

/** A track or a class may stop before a lab's end. Its students get no bug of a later stage. */
async function listDrawableBugs(
  viewer: Viewer,
  { lab: id, bugs }: BreakIt,
  verified: LabStatus,
): Promise<readonly Bug[]> {
  const inVerified = listReached(bugs, verified);
  if (inVerified.length > 0) return inVerified;

  const lab = await requireLab(id);
  if (!lab.milestone) return bugs;
  const { evidence } = await getProgress(database(), viewer);
  const status = computeLabStatus({ id, stages: lab.groups }, evidence);
  const reached = listReached(bugs, status);
  return areFinished(status, milestoneStages(lab)) && reached.length > 0 ? reached : bugs;
}

/** `own` is drawn if the viewer has none yet. `any` is for the script that grades all bugs. */
type AskedBug = Bug | "own" | "any";

async function chooseBug(
  viewer: Viewer | null,
  exercise: BreakIt,
  asked: AskedBug,
  verified: LabStatus,
): Promise<Bug> {
  if (typeof asked === "object") return asked;
  // A guest has no bug of their own, and gets one for practice.
  if (!viewer) return listFirstBugs(exercise.bugs)[0]!;
  const drawable = await listDrawableBugs(viewer, exercise, verified);
  return asked === "own" ? ownBug(database(), viewer.id, exercise, drawable) : drawable[0]!;
}

/** Throws unless the viewer may open the bug. One in unverified stages is a view of the reference. */
export async function admitToBreakIt(
  viewer: Viewer | null,
  exercise: BreakIt,
  asked: AskedBug,
): Promise<Admission> {
  const { lab } = exercise;
  const grades = viewer ? await listGradeEvidence(database(), viewer, lab) : [];
  const decision = (await decideSolutions(viewer, [lab])).get(lab)!;
  const rights = await computeRights(exercise, decision, grades);
  const { verified, open } = rights;
  // The first check keeps a bug from being drawn for a viewer who can open none.
  await requireOpen(viewer, lab, rights, exercise.bugs);
  const bug = await chooseBug(viewer, exercise, asked, verified);
  await requireOpen(viewer, lab, rights, [bug]);

  const admission = { bug, hiddenFiles: [], openBugs: open.map(({ number }) => number) };
  if (!viewer) return admission;
  if (!areFinished(verified, bug.neededStages)) {
    await recordReferenceView(await classSite(), viewer, lab, "break-it");
    return admission;
  }

  const unverified = Object.entries(exercise.stagesByFile).filter(
    ([, stages]) => !areFinished(verified, stages),
  );
  return { ...admission, hiddenFiles: unverified.map(([file]) => file) };
}

/** Those of the exercises in which the viewer's own bug would not open now. Asking draws and records nothing. */
export async function listClosedBreakIts(
  viewer: Viewer,
  exercises: readonly BreakIt[],
  decisions: ReadonlyMap<string, Decision>,
): Promise<BreakIt[]> {
  const refused = exercises.filter(({ lab }) => decisions.get(lab) !== "open");
  if (refused.length === 0) return [];

  const [grades, drawn] = await Promise.all([
    listGradeEvidence(database(), viewer),
    listOwnBugs(database(), viewer.id),
  ]);

  const closed: BreakIt[] = [];
  for (const exercise of refused) {
    const { open } = await computeRights(exercise, decisions.get(exercise.lab)!, grades);
    const own = exercise.bugs.find(({ number }) => number === drawn.get(exercise.lab));
    const canOpen = own ? open.includes(own) : open.length > 0;
    if (!canOpen) closed.push(exercise);
  }
  return closed;
}
