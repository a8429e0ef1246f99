/** Plays random semesters in which all sections have the same work, on different dates. */
import { expect, it, onTestFinished, vi } from "vitest";
import { actions } from "@/lib/classes/actions";
import { getGradebook, workOf } from "@/lib/classes/scoring/gradebook";
import { enroll, newClass } from "@/lib/classes/testing";
import { examOf, fourTasks } from "@/lib/classes/testing/exams";
import { problemSetOf } from "@/lib/classes/testing/problem-sets";
import { Problem } from "@/lib/i18n/problem";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { onSqlite } from "../helpers/databases";
import { pick, type Semester, type Step } from "./semester";
import { inMinutes, randomSteps, sections, steps, timeZone } from "./steps";

const databases = onSqlite();

/** Moves a student out of the sections that have dates. */
const moveOut: Step = async ({ teacher }, { how }, student) => {
  const section = pick(["", "New"], how);
  await actions["update-member"](teacher, { ...student, name: student.viewer.name, section });
};

/** Moves one section's due date, and keeps its points. */
const moveDate: Step = async ({ teacher }, { what, how }) => {
  const homework = (await getGradebook(teacher)).assignments.filter(
    ({ kind }) => kind === "lab" || kind === "mission",
  );
  const due = inMinutes(pick([-600, 60, 9000], how));
  await actions["update-assignment"](teacher, { assignmentId: pick(homework, what).id, due });
};

/** None of these excuses a student, or changes the points. */
const possibleSteps: Step[] = [
  moveOut,
  moveDate,
  steps.move,
  steps.merge,
  steps.join,
  steps.wait,
  steps.editExam,
  steps.submit,
  steps.finish,
  steps.sitExam,
  steps.answerSet,
  steps.grade,
  steps.extend,
  steps.override,
];

it.each(walkSeeds(3))("gives everybody the same maximum in semester %i", async (seed) => {
  const teacher = await newClass(await databases.fresh());
  vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-03-13T08:00-05:00") });
  onTestFinished(() => void vi.useRealTimers());
  await actions.update(teacher, { name: "Spring", timeZone });
  const admit = () => enroll(teacher);
  const students = [await admit(), await admit(), await admit()];
  for (const section of sections)
    await actions.invite(teacher, { name: `In ${section}`, section, role: "student" });

  const datesOf = (shift: number) =>
    sections.map((section, n) => ({ section, at: 500 * ((seed + shift + n) % 3) }));
  for (const [shift, item] of ["lab:queue", "mission:outage"].entries()) {
    const bySection = datesOf(shift).map(({ section, at }) => ({
      section,
      due: inMinutes(at + 600),
    }));
    await actions.assign(teacher, { item, points: 10, bySection });
  }
  await problemSetOf(teacher, {
    times: datesOf(2).map(({ section, at }) => ({
      section,
      opens: "",
      closes: inMinutes(at + 600),
    })),
  });
  const times = datesOf(0).map(({ section, at }) => ({ section, opens: inMinutes(at / 10) }));
  const exam = await examOf(teacher, { timeLimit: 900, times, tasks: fourTasks });
  const semester: Semester = { teacher, exam, admit, launch: admit, students };

  for (const [index, dice] of (await randomSteps(seed, 60)).entries()) {
    const step = pick(possibleSteps, dice.who + dice.what + dice.how);
    await step(semester, dice, pick(students, dice.who)).catch((error: unknown) => {
      if (!(error instanceof Problem)) throw error;
    });

    const book = await getGradebook(teacher);
    const draws = await teacher.db.draw.findMany();
    for (const row of book.rows) {
      const ownIds = workOf(book, row).map(({ assignment }) => assignment.id);
      expect(ownIds, `a student's work after step ${index}`).toHaveLength(4);
      for (const { assignmentId } of draws.filter(({ memberId }) => memberId === row.student.id))
        expect(ownIds, `begun work after step ${index}`).toContain(assignmentId);
    }
  }

  await actions.archive(teacher, { archived: true });
  const { rows } = await getGradebook(teacher);
  expect(new Set(rows.map(({ maximum }) => maximum))).toEqual(new Set([70]));
});
