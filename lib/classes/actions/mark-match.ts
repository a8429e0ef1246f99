/** Finds the student whom a row of a file is about. It never chooses between two students. */
import { group } from "d3-array";
import { makeStandInName, nameKey, type Person } from "../basics/person";

export type MatchProblem = "unknown" | "ambiguous" | "mismatch";

export interface Match<Student> {
  readonly student?: Student;
  /** The ID or e-mail address matches, but the row has another name. */
  readonly hasOtherName?: boolean;
  readonly problem?: MatchProblem;
}

/** Spreadsheets drop an ID's leading zeros. */
const trimZeros = (studentNumber: string): string => studentNumber.replace(/^0+(?=\d+$)/, "");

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
    const identified = [findByEmail(row), findByNumber(row)];
    const named = hasName ? findByName(row) : [];
    const [first, ...others] = [...identified, named].filter((found) => found.length > 0);
    if (!first) return { problem: "unknown" };

    const [student, second] = first.filter((each) => others.every((found) => found.includes(each)));
    if (!student) return { problem: "mismatch" };
    if (second) return { problem: "ambiguous" };
    if (identified.flat().length > 0)
      return { student, hasOtherName: hasName && named.length === 0 };

    // Only the name matches. With another ID or address, this may be a namesake in another class.
    const hasOtherKey =
      (row.email && student.email) || (row.studentNumber && student.studentNumber);
    return hasOtherKey ? { problem: "mismatch" } : { student };
  };
}
