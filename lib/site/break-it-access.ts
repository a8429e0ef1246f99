/**
 * Decides who may open "Break it", whose code is nearly a lab's reference solution. The code of the
 * stages that the server has verified for a student gives nothing away. So their class does not
 * withhold it, and opening it is no view of the reference.
 */
import type { Viewer } from "@/lib/auth/viewer";
import { breakItItem } from "@/lib/classes/model/item";
import {
  type AccessByLab,
  findWithheldUntil,
  isGranted,
  recordReferenceView,
  type ReferenceAccess,
} from "@/lib/classes/secrecy/references";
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
import { loadSiteAccess } from "./reference-access";
import { referencePolicy } from "./reference-policy";
import { requireLab } from "./require-lab";

interface Rights {
  /** The viewer's access to the lab's reference. */
  readonly access: ReferenceAccess;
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

/** Verified stages lift a class's withholding, but not the site's policy behind it. */
async function applyPolicy(
  viewer: Viewer | null,
  access: ReferenceAccess,
  verified: LabStatus,
): Promise<ReferenceAccess> {
  if (access !== "reference-withheld" || viewer?.role !== "student") return access;

  const policy = await referencePolicy();
  if (policy === "never") return "reference-never";
  return policy === "after-pass" && !verified.pass ? "reference-after-pass" : access;
}

/** @param grades the viewer's, at least those in the exercise's lab */
async function computeRights(
  viewer: Viewer | null,
  { lab, bugs }: BreakIt,
  accessTo: AccessByLab,
  grades: readonly GradeEvidence[],
): Promise<Rights> {
  const { groups } = await requireLab(lab);
  const evidence = grades.flatMap((grade) => (grade.lab === lab ? grade.evidence : []));
  const verified = computeStatus({ stages: groups }, evidence);

  const access = await applyPolicy(viewer, accessTo(lab), verified);
  if (isGranted(access)) return { access, verified, open: bugs };
  const open = access === "reference-withheld" ? listReached(bugs, verified) : [];
  return { access, verified, open };
}

/** Throws unless the viewer may open one of these bugs. */
async function requireOpen(
  viewer: Viewer | null,
  lab: string,
  { access, verified, open }: Rights,
  bugs: readonly Bug[],
): Promise<void> {
  if (isGranted(access) || bugs.some((bug) => open.includes(bug))) return;
  if (access !== "reference-withheld") {
    const text = { en: messages.en.refusals[access], zh: messages.zh.refusals[access] };
    throw new Problem(access, {}, text);
  }

  const until = await findWithheldUntil(database(), viewer, [lab]);
  const stages = listMissingStages(
    await requireLab(lab),
    bugs.map(({ neededStages }) => neededStages),
    (id) => areFinished(verified, [id]),
  );
  const text = {
    en: withheld.en.exercise(until?.en, stages),
    zh: withheld.zh.exercise(until?.zh, stages),
  };
  throw new Problem(access, {}, text);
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
  const rights = await computeRights(viewer, exercise, await loadSiteAccess(viewer), grades);
  const { access, verified, open } = rights;
  // The first check keeps a bug from being drawn for a viewer who can open none.
  await requireOpen(viewer, lab, rights, exercise.bugs);
  const bug = await chooseBug(viewer, exercise, asked, verified);
  await requireOpen(viewer, lab, rights, [bug]);

  const admission = { bug, hiddenFiles: [], openBugs: open.map(({ number }) => number) };
  if (!viewer || access === "staff") return admission;
  if (!areFinished(verified, bug.neededStages)) {
    await recordReferenceView(database(), viewer, lab, [breakItItem(lab)]);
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
  accessTo: AccessByLab,
): Promise<BreakIt[]> {
  const refused = exercises.filter(({ lab }) => !isGranted(accessTo(lab)));
  if (refused.length === 0) return [];

  const [grades, drawn] = await Promise.all([
    listGradeEvidence(database(), viewer),
    listOwnBugs(database(), viewer.id),
  ]);

  const closed: BreakIt[] = [];
  for (const exercise of refused) {
    const { open } = await computeRights(viewer, exercise, accessTo, grades);
    const own = exercise.bugs.find(({ number }) => number === drawn.get(exercise.lab));
    const canOpen = own ? open.includes(own) : open.length > 0;
    if (!canOpen) closed.push(exercise);
  }
  return closed;
}
