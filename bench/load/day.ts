import { setMaxListeners } from "node:events";
import { bodies, closeConnections, send, type BodyOf } from "./http";
import { inTurn, type LabCode } from "./labs";
import type { Person } from "./people";
import { compressed, draftsOf, every, pages, Results, Student } from "./student";

/** Times pages, one after another, on an otherwise idle site. */
export async function pagesAlone(url: string): Promise<number[]> {
  const times: number[] = [];
  for (let round = 0; round < 50; round++) {
    for (const page of pages) {
      const begun = performance.now();
      const { status } = await send(new URL(url), page, "GET", compressed);
      if (status !== 200) throw new Error(`${page} was answered with ${status}.`);
      times.push(performance.now() - begun);
    }
  }
  return times;
}

/** Times one person's saves, one after another, on an otherwise idle site. */
export async function savesAlone(url: string, { cookie }: Person, lab: LabCode): Promise<number[]> {
  const times: number[] = [];
  // The rate limit allows this many in a minute.
  for (let revision = 0; revision < 240; revision++) {
    const begun = performance.now();
    const { status } = await send(
      new URL(url),
      `/api/drafts/${lab.id}`,
      "PUT",
      { cookie, "if-match": `"${revision}"` },
      draftsOf(lab)(String(revision)),
    );
    if (status !== 200) throw new Error(`A save was answered with ${status}.`);
    times.push(performance.now() - begun);
  }
  return times;
}

/**
 * Spreads the students evenly over the labs. Each reads a page every 10 s, saves every 5 s, and
 * once a minute submits the reference with one file changed. Resolves after the last verdict,
 * or with `brief`, as soon as the time is up.
 */
export async function work(
  url: string,
  people: readonly Person[],
  labs: readonly LabCode[],
  seconds: number,
  { brief = false } = {},
): Promise<Results> {
  const results = new Results();
  const submissions = labs.map(submissionsOf);
  await Promise.all(
    people.map(async (person, number) => {
      const student = new Student(url, person, inTurn(labs, number), results);
      const end = AbortSignal.timeout(seconds * 1000);
      await Promise.all([
        readAndSave(student, number, end),
        every(60_000, end, () =>
          student.submit(inTurn(submissions, number), "passed", brief ? end : undefined),
        ),
      ]);
      await student.checkDraft();
    }),
  );
  closeConnections();
  return results;
}

/**
 * The last moment before a deadline: all students submit at once. They read and save as in `work`
 * until the last verdict has arrived.
 */
export async function submitAtOnce(
  url: string,
  people: readonly Person[],
  labs: readonly LabCode[],
): Promise<Results> {
  const results = new Results();
  const submissions = labs.map(submissionsOf);
  const students = people.map(
    (person, number) => new Student(url, person, inTurn(labs, number), results),
  );
  const end = new AbortController();
  setMaxListeners(Infinity, end.signal);
  const working = students.map((student, number) => readAndSave(student, number, end.signal));
  await Promise.all(
    students.map((student, number) => student.submit(inTurn(submissions, number), "passed")),
  );
  end.abort();
  await Promise.all(working);
  await Promise.all(students.map((student) => student.checkDraft()));
  closeConnections();
  return results;
}

/** Makes the bodies of a lab's submissions: the reference, with one file changed. */
function submissionsOf({ id, solution, editable }: LabCode): BodyOf {
  return bodies({ lab: id }, solution, editable.slice(0, 1));
}

async function readAndSave(student: Student, number: number, end: AbortSignal): Promise<void> {
  let turn = number;
  await Promise.all([
    every(10_000, end, () => student.read(inTurn(pages, turn++))),
    every(5_000, end, () => student.save()),
  ]);
}
