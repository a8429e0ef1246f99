/** Finds the student whom a row of a score file is about. It never chooses between two students. */
import { createPersonIndex, makeStandInName, type Person } from "../basics/person";

/**
 * - `unknown`: no student has the row's ID, e-mail address or name
 * - `ambiguous`: several students fit the row
 * - `mismatch`: the row's details do not belong to one student
 * - `unconfirmed`: the row fits only what a student typed when they joined with the class's code
 */
export type MatchProblem = "unknown" | "ambiguous" | "mismatch" | "unconfirmed";

/** A match has either a student or a problem. */
export interface Match<Student> {
  readonly student?: Student;
  /** The ID or e-mail address matches, but the row has another name. */
  readonly hasOtherName?: boolean;
  readonly problem?: MatchProblem;
}

/** Returns a function that matches a row against the confirmed ones of these students. */
export function createMatcher<Student extends Person & { readonly isUnconfirmed?: boolean }>(
  students: readonly Student[],
): (row: Person) => Match<Student> {
  const matchConfirmed = matchAmong(students.filter(({ isUnconfirmed }) => !isUnconfirmed));
  const matchUnconfirmed = matchAmong(students.filter(({ isUnconfirmed }) => isUnconfirmed));
  return (row) => {
    const match = matchConfirmed(row);
    const isClaimed = match.problem === "unknown" && matchUnconfirmed(row).problem !== "unknown";
    return isClaimed ? { problem: "unconfirmed" } : match;
  };
}

function matchAmong<Student extends Person>(
  students: readonly Student[],
): (row: Person) => Match<Student> {
  const index = createPersonIndex(students);

  return (row) => {
    const hasName = row.name !== makeStandInName(row);
    const byEmail = index.byEmail(row);
    const byNumber = index.byNumber(row);
    const byName = hasName ? index.byName(row) : [];
    const [first, ...others] = [byEmail, byNumber, byName].filter((found) => found.length > 0);
    if (!first) return { problem: "unknown" };

    // The student must fit every detail that matches anybody.
    const [student, second] = first.filter((each) => others.every((found) => found.includes(each)));
    if (!student) return { problem: "mismatch" };
    if (second) return { problem: "ambiguous" };
    if (byEmail.length > 0 || byNumber.length > 0)
      return { student, hasOtherName: hasName && byName.length === 0 };

    // Only the name matches. If the row and the student both have an ID, or both an e-mail address,
    // then those differ. The row may then be about somebody else with the same name.
    const hasOtherEmail = row.email !== "" && student.email !== "";
    const hasOtherNumber = row.studentNumber !== "" && student.studentNumber !== "";
    return hasOtherEmail || hasOtherNumber ? { problem: "mismatch" } : { student };
  };
}
