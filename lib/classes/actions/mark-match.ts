/** Finds the student whom a row of a score file is about. It never chooses between two students. */
import { group } from "d3-array";
import { makeStandInName, nameKey, type Person } from "../basics/person";

/**
 * - `unknown`: no student has the row's ID, e-mail address or name
 * - `ambiguous`: several students fit the row
 * - `mismatch`: the row's details do not belong to one student
 */
export type MatchProblem = "unknown" | "ambiguous" | "mismatch";

/** A match has either a student or a problem. */
export interface Match<Student> {
  readonly student?: Student;
  /** The ID or e-mail address matches, but the row has another name. */
  readonly hasOtherName?: boolean;
  readonly problem?: MatchProblem;
}

/** Spreadsheets drop an ID's leading zeros, so IDs are compared without them. */
const trimZeros = (studentNumber: string): string => studentNumber.replace(/^0+(?=\d+$)/, "");

/** Returns a function that matches a row against these students. */
export function createMatcher<Student extends Person>(
  students: readonly Student[],
): (row: Person) => Match<Student> {
  function indexBy(getKey: (person: Person) => string): (row: Person) => Student[] {
    const index = group(students, (student) => getKey(student).toLowerCase());
    index.delete("");
    return (row) => index.get(getKey(row).toLowerCase()) ?? [];
  }
  const findByEmail = indexBy(({ email }) => email);
  const findByNumber = indexBy(({ studentNumber }) => trimZeros(studentNumber));
  const findByName = indexBy(({ name }) => nameKey(name));

  return (row) => {
    const hasName = row.name !== makeStandInName(row);
    const byEmail = findByEmail(row);
    const byNumber = findByNumber(row);
    const byName = hasName ? findByName(row) : [];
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
