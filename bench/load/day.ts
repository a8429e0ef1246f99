/** These scenarios run the visits of a whole class at the same time. */
import { setMaxListeners } from "node:events";
import { closeConnections } from "./http";
import { inTurn, type LabCode } from "./labs";
import type { ClassSite } from "./pages";
import type { Person } from "./people";
import { Results } from "./results";
import { Student } from "./student";
import { every, followVisit, visitSeconds } from "./visit";

/**
 * Spreads the students evenly over the labs, and over the moments of a visit. Each also submits once
 * a minute. Resolves after the last verdict, or with `brief`, as soon as the time is up.
 */
export async function work(
  site: ClassSite,
  people: readonly Person[],
  labs: readonly LabCode[],
  seconds: number,
  { brief = false } = {},
): Promise<Results> {
  const results = new Results();
  const students = people.map((person, n) => new Student(site, person, inTurn(labs, n), results));
  const end = AbortSignal.timeout(seconds * 1000);
  setMaxListeners(Infinity, end);

  const submitting = students.map((student) =>
    every(60_000, end, () => student.submit(brief ? end : undefined)),
  );
  await Promise.all([followVisits(students, end), ...submitting]);
  await finish(students);
  return results;
}

/**
 * All students submit at once, as they do just before a deadline. They continue their visits
 * until the last verdict has arrived.
 */
export async function submitAtOnce(
  site: ClassSite,
  people: readonly Person[],
  labs: readonly LabCode[],
): Promise<Results> {
  const results = new Results();
  const students = people.map((person, n) => new Student(site, person, inTurn(labs, n), results));
  const end = new AbortController();
  setMaxListeners(Infinity, end.signal);

  const working = followVisits(students, end.signal);
  await Promise.all(students.map((student) => student.submit()));
  end.abort();
  await working;
  await finish(students);
  return results;
}

/**
 * The start of a lab session: all `students` open the lab at once, while the `typists` save every
 * second. Returns how long each student waited until all of the page's requests were answered.
 */
export async function openAtOnce(
  students: readonly Student[],
  typists: readonly Student[],
): Promise<number[]> {
  const end = new AbortController();
  setMaxListeners(Infinity, end.signal);
  const typing = typists.map((typist) => every(1_000, end.signal, () => typist.save()));

  const begun = performance.now();
  const waits = await Promise.all(
    students.map(async (student) => {
      await student.openLab();
      return performance.now() - begun;
    }),
  );

  end.abort();
  await Promise.all(typing);
  await finish(typists);
  return waits;
}

export async function followVisits(students: readonly Student[], end: AbortSignal): Promise<void> {
  const gap = visitSeconds / students.length;
  await Promise.all(students.map((student, n) => followVisit(student, n * gap, end)));
}

async function finish(students: readonly Student[]): Promise<void> {
  await Promise.all(students.map((student) => student.checkDraft()));
  closeConnections();
}
