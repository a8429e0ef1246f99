/**
 * A class answers 20 questions in the minute before they are due: `problem-set [students] [seconds]
 * [database]`. Like the page, each student has one request on its way, and sends the answers that
 * they have given in the meantime together. The run fails if an answer or a point is lost.
 */
import { setTimeout } from "node:timers/promises";
import { dueMinuteMs } from "@/lib/classes/basics/time";
import { readSolution } from "@/lib/classes/model/json-columns";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import type { ExamPaper, SavedAnswer } from "@/lib/contract/exam";
import { assignSet, createHomeworkClass, questions } from "./homework/class";
import { onEachSite, type Site, sizes } from "./hosting/site";
import { send } from "./load/http";
import type { Person } from "./load/people";
import { usage } from "./load/usage";
import { printTable, quantile } from "./table";

const [students = 300, seconds = 60] = sizes;

interface Student {
  readonly person: Person;
  readonly sittingId: string;
  /** The answers that they will give, in order. */
  readonly answers: readonly { taskId: string; option: string; isRight: boolean }[];
}

async function request<T>(
  url: string,
  { cookie }: Person,
  method: string,
  body: object,
): Promise<T> {
  const target = new URL(url);
  const json = Buffer.from(JSON.stringify(body));
  const { status, text } = await send(target, target.pathname, method, { cookie }, json);
  if (status >= 300) throw new Error(`${method} ${url}: ${status} ${text}`);
  return JSON.parse(text) as T;
}

/** Opens a student's paper. They will get about two thirds of it right. */
async function open({ db }: Site, url: string, person: Person): Promise<Student> {
  const { standing, tasks } = await request<ExamPaper>(url, person, "POST", {});
  const sittingId = standing.sittingId!;
  const draws = await db.draw.findMany({ where: { sittingId } });
  const answers = tasks.map(({ id: taskId }) => {
    const key = readSolution(draws.find((draw) => draw.taskId === taskId)!.solution!).answer;
    const isRight = Math.random() < 2 / 3;
    const wrong = key === "a" ? "b" : "a";
    return { taskId, option: isRight ? key : wrong, isRight };
  });
  return { person, sittingId, answers };
}

/** Answers at random moments of a period. Returns each answer's wait for its confirmation, in ms. */
async function work(url: string, student: Student, periodMs: number): Promise<number[]> {
  const { person, sittingId } = student;
  const start = Date.now();
  const moments = student.answers.map(() => start + Math.random() * periodMs).sort((a, b) => a - b);
  let ahead = student.answers.map(({ taskId, option }, index): SavedAnswer => ({
    taskId,
    option,
    answeredAt: Math.floor(moments[index]!),
  }));

  const waits: number[] = [];
  while (ahead.length > 0) {
    await setTimeout(Math.max(0, ahead[0]!.answeredAt - Date.now()));
    const given = Math.max(1, ahead.filter(({ answeredAt }) => answeredAt <= Date.now()).length);
    const answers = ahead.slice(0, given);
    await request(url, person, "PUT", { sittingId, answers });
    waits.push(...answers.map(({ answeredAt }) => Date.now() - answeredAt));
    ahead = ahead.slice(given);
  }
  return waits;
}

const formatWaits = (waits: readonly number[]): string =>
  `${[0.5, 0.95, 1].map((q) => quantile(waits, q).toFixed(0)).join(" / ")} ms`;

await onEachSite(students + 2, async (site) => {
  const { db } = site;
  const teacher = await createHomeworkClass(site);
  const examId = await assignSet(teacher);
  const server = await site.start({ WEB_PROCESSES: process.env.WEB_PROCESSES ?? "" });
  const url = `${server.url}/api/classes/${teacher.classId}/exams/${examId}`;
  const everybody: Student[] = [];
  for (const person of site.people.slice(1)) everybody.push(await open(site, url, person));
  // One more student works alone beforehand, which gives the floor.
  const alone = await work(url, everybody[0]!, 4_000);

  const dueAt = Date.now() + seconds * 1000;
  await db.assignment.updateMany({ where: { examId }, data: { dueAt: new Date(dueAt) } });
  const before = usage(server.pid).processorMs;
  const waits = await Promise.all(
    everybody.slice(1).map((each) => work(url, each, seconds * 1000)),
  );
  const msPerAnswer = (usage(server.pid).processorMs - before) / waits.flat().length;
  // The set counts once the minute of its due date is over.
  const pastDue = new Date(Date.now() - dueMinuteMs);
  await db.assignment.updateMany({ where: { examId }, data: { dueAt: pastDue } });

  const draws = await db.draw.findMany({ select: { sittingId: true, taskId: true, answer: true } });
  const stored = new Map(draws.map((draw) => [`${draw.sittingId} ${draw.taskId}`, draw.answer]));
  const lost = everybody.flatMap(({ sittingId, answers }) =>
    answers.filter(({ taskId, option }) => stored.get(`${sittingId} ${taskId}`) !== option),
  );
  const { rows } = await getGradebook(teacher);
  const totals = new Map(rows.map(({ student, total }) => [student.userId, total]));
  const misscored = everybody.filter(
    ({ person, answers }) => totals.get(person.id) !== answers.filter((it) => it.isRight).length,
  );

  if (lost.length + misscored.length > 0) process.exitCode = 1;
  printTable([
    { what: "the wait for a save, alone: p50 / p95 / longest", figure: formatWaits(alone) },
    {
      what: `the same while ${students} students answer ${questions} questions in ${seconds} s`,
      figure: formatWaits(waits.flat()),
    },
    { what: "processor time for each answer", figure: `${msPerAnswer.toFixed(1)} ms` },
    { what: "answers lost", figure: `${lost.length} of ${draws.length}`, goal: "none" },
    { what: "wrong totals", figure: `${misscored.length} of ${everybody.length}`, goal: "none" },
  ]);
});
