/** A class sits an exam of one mission and some questions on a running site. */
import { viewerOf } from "@/lib/auth/viewer";
import { readSolution } from "@/lib/classes/model/json-columns";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { examOf } from "@/lib/classes/testing/exams";
import type { ExamPaper } from "@/lib/contract/exam";
import type { Database } from "@/lib/db";
import { classSite } from "@/lib/site/classes";
import { examContent } from "@/lib/site/exam-content";
import { playable } from "@/scripts/shared/missions/testing";
import { drained } from "../hosting/site";
import type { Person } from "../load/people";
import { askerFor, type Term } from "../load/term";
import { playMission, type StartedTask } from "./play-mission";

const missionId = "connection-refused";
const questions = 5;
const missionPoints = 10;

/** Everybody does everything right. Returns how many students then have the full score. */
export async function sitExam(db: Database, term: Term): Promise<number> {
  const classId = term.classPage.split("/").at(-1)!;
  const viewer = viewerOf(await db.user.findUniqueOrThrow({ where: { id: term.instructor.id } }));
  const teacher = { ...(await classSite()), db, viewer, classId };
  const pool = (await examContent.generators()).slice(0, 2 * questions).map(({ id }) => id);
  const tasks = [
    { kind: "mission", points: missionPoints, pool: [missionId] },
    { kind: "question", count: questions, points: 1, pool },
  ];
  const { examId } = await examOf(teacher, { tasks });
  const page = `${term.classPage}/exams/${examId}`;
  const route = `/api/classes/${classId}/exams/${examId}`;
  const mission = await playable(missionId);

  async function work(student: Person) {
    const ask = askerFor(term.url, student);
    await ask(page);
    const paper = JSON.parse(await ask(route, {})) as ExamPaper;
    const { sittingId } = paper.standing;
    const draws = await db.draw.findMany({ where: { sittingId, solution: { not: null } } });
    for (const { taskId, solution } of draws) {
      const answer = { taskId, option: readSolution(solution!).answer, answeredAt: Date.now() };
      await ask(route, { sittingId, answers: [answer] }, "PUT");
    }

    const task = `${route}/tasks/${paper.tasks.find(({ kind }) => kind === "mission")!.id}`;
    return { ask, sittingId, task, started: JSON.parse(await ask(task, {})) as StartedTask };
  }

  const sittings = await Promise.all(term.students.map(work));
  const runs: Awaited<ReturnType<typeof playMission>>[] = [];
  for (const { started } of sittings) runs.push(await playMission(mission, started, "evidence", 1));
  const handIns = sittings.map(async ({ ask, sittingId, task }, n) => {
    await ask(task, { ...runs[n], isFinished: true }, "PUT");
    await ask(route, { sittingId, answers: [], handIn: true }, "PUT");
  });
  await Promise.all(handIns);

  await drained(db);
  await askerFor(term.url, term.instructor)(page);
  const { rows } = await getExamOverview(teacher, examId);
  return rows.filter(({ score }) => score === missionPoints + questions).length;
}
