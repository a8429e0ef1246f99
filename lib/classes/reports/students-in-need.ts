import type { Member } from "../model/access";
import type { Gradebook } from "../scoring/gradebook";
import {
  listOverdueStudents,
  listStuckStudents,
  type OverdueStudent,
  type StuckStudent,
} from "./help";

export interface StudentInNeed {
  readonly student: Member;
  readonly lastSeen: number | null;
  readonly stuck?: StuckStudent;
  readonly overdue?: OverdueStudent;
}

/** Lists each student who is stuck or has overdue work once. Those who are stuck come first. */
export function listStudentsInNeed(book: Gradebook): StudentInNeed[] {
  const byId = new Map<string, StudentInNeed>();
  for (const stuck of listStuckStudents(book)) {
    const { student, lastSeen } = stuck;
    byId.set(student.id, { student, lastSeen, stuck });
  }
  for (const overdue of listOverdueStudents(book)) {
    const { student, lastSeen } = overdue;
    byId.set(student.id, { ...byId.get(student.id), student, lastSeen, overdue });
  }
  return [...byId.values()];
}
