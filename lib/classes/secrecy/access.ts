/** Pages, routes and commands ask here whether a viewer may read something. */
import type { Viewer } from "@/lib/auth/viewer";
import { type MissionListing, missionLab } from "@/lib/contract/mission";
import type { ClassSite } from "../model/access";
import { covers, decide, type Decision, guestStanding, type Subject } from "./decide";
import { areSolutionsShown, listDrawnMissions } from "./exam-solutions";
import { explainRefusal } from "./explain";
import { loadHolds } from "./holds";
import { type AssignedWork, loadStanding } from "./standing";

interface Options {
  readonly now?: number;
  /** The viewer's work by the class's id, if the caller has already loaded it. */
  readonly work?: ReadonlyMap<string, readonly AssignedWork[]>;
}

/** Decides about subjects of one kind, in their order. The number of queries does not depend on theirs. */
export async function decideAll(
  site: ClassSite,
  viewer: Viewer | null,
  subjects: readonly Subject[],
  { now = Date.now(), work }: Options = {},
): Promise<Decision[]> {
  if (subjects.length === 0) return [];
  const loaded = await loadHolds({ site, viewer, kind: subjects[0]!.kind, now });
  const holds = loaded.filter((hold) => subjects.some((subject) => covers(hold, subject, now)));
  const standing =
    viewer && holds.length > 0 ? await loadStanding(site, viewer, now, work) : guestStanding;
  return subjects.map((subject) => decide(holds, standing, subject, now));
}

export async function decideOne(
  site: ClassSite,
  viewer: Viewer | null,
  subject: Subject,
  options?: Options,
): Promise<Decision> {
  return (await decideAll(site, viewer, [subject], options))[0]!;
}

/** Throws `withheld` unless the viewer may read the subject. */
export async function requireOpen(
  site: ClassSite,
  viewer: Viewer | null,
  subject: Subject,
  options?: Options,
): Promise<void> {
  const decision = await decideOne(site, viewer, subject, options);
  if (decision !== "open") throw explainRefusal(decision, subject.kind, viewer);
}

/** A lab's whole solution, or the part that shows these stages. */
export function solutionOf(
  { catalog }: Pick<ClassSite, "catalog">,
  lab: string,
  stages = catalog.labs.get(lab)?.groups.map(({ id }) => id),
): Subject {
  return { kind: "solution", id: lab, ...(stages && { stages }) };
}

export function partOfMission(
  kind: "hints" | "debrief" | "commands" | "setup",
  mission: string,
): Subject {
  return { kind, id: missionLab(mission) };
}

/** The questions, replies and notes of all of a viewer's classes. */
export const classHelp: Subject = { kind: "help", id: "" };

/** Returns the messages, or none during the viewer's exam. */
export async function unlessSitting<Message>(
  site: ClassSite,
  viewer: Viewer,
  messages: Message[],
): Promise<Message[]> {
  const isOpen = messages.length === 0 || (await decideOne(site, viewer, classHelp)) === "open";
  return isOpen ? messages : [];
}

/** Pass all questions of a kind, because withholding only some would reveal an exam's pools. */
export async function areAnswersWithheld(
  site: ClassSite,
  viewer: Viewer | null,
  questions: readonly { readonly id: string }[],
  options?: Options,
): Promise<boolean> {
  const subjects = questions.map(({ id }): Subject => ({ kind: "answer", id }));
  return (await decideAll(site, viewer, subjects, options)).some((each) => each !== "open");
}

/**
 * A mission for exams only exists for instructors, for the staff of a class that uses it, and for
 * the students who have drawn it: during their sitting, and while the exam shows its solutions.
 */
export async function mayOpenExamMission(
  site: ClassSite,
  viewer: Viewer,
  mission: MissionListing["id"],
): Promise<boolean> {
  if (viewer.role !== "student") return true;
  const { db } = site;
  const userId = viewer.id;
  const staff = { members: { some: { userId, role: { not: "student" } } } };
  const pool = { contains: JSON.stringify(mission) };
  const tasksAsStaff = await db.examTask.count({
    where: { kind: "mission", pool, exam: { class: staff } },
  });
  if (tasksAsStaff > 0) return true;

  const now = Date.now();
  for (const { exam, entryId } of await listDrawnMissions(db, userId, mission)) {
    if (await areSolutionsShown(db, exam, now)) continue;
    // The exam's page needs the mission's source files.
    const sittings = await loadHolds({ site, viewer, kind: "setup", now });
    return sittings.some(({ audience }) => "entryId" in audience && audience.entryId === entryId);
  }
  const where = { source: mission, question: null, member: { userId } };
  return (await db.draw.count({ where })) > 0;
}
