/** The help that a student gets in a lab: their class's notes, and their own threads. */
import { group } from "d3-array";
import type { Viewer } from "@/lib/auth/viewer";
import type { ShownNote } from "@/lib/contract/class-help";
import type { ClassSite } from "../model/access";
import type { OwnWork } from "./agenda";
import { loadNotesOn } from "./notes";
import { type Conversation, groupIntoThreads, loadComments } from "./threads";

/** @param work the viewer's open assignments of one lab */
export async function loadLabNotes(
  site: ClassSite,
  viewer: Viewer,
  work: OwnWork,
): Promise<ShownNote[]> {
  const notes = await loadNotesOn(site, viewer, work);
  return notes.map(({ id, text, test, fingerprint }) => ({ id, text, test, fingerprint }));
}

export interface LabThread extends Conversation {
  readonly class: OwnWork[number]["class"];
}

/**
 * The viewer's questions about a lab, and the comments on their attempts at it, newest first.
 * @param work their open assignments of that lab
 */
export async function loadLabThreads(
  site: ClassSite,
  viewer: Viewer,
  work: OwnWork,
  lab: string,
): Promise<LabThread[]> {
  const threads: LabThread[] = [];
  const own = { userId: viewer.id, lab };
  for (const [classId, inClass] of group(work, (each) => each.class.id)) {
    const assignments = inClass.map(({ assignment }) => assignment);
    const comments = await loadComments({ ...site, viewer, classId }, assignments, own);
    threads.push(
      ...groupIntoThreads(comments).map((each) => ({ ...each, class: inClass[0]!.class })),
    );
  }
  return threads.sort(
    (a, b) => Number(b.comments[0]!.createdAt) - Number(a.comments[0]!.createdAt),
  );
}
