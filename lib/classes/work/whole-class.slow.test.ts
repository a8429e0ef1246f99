import { group } from "d3-array";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { openDatabase } from "@/lib/db";
import { claimSubmission } from "@/lib/progress/claim";
import { onEachDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { minuteMs } from "../basics/time";
import { getGradebook } from "../scoring/gradebook";
import { replayUnfinished } from "../testing/missions";
import { enroll, newClass } from "../testing";
import { startTask } from "./mission-tasks";
import { getExamOverview } from "../reports/exam-overview";
import { getExamStanding } from "./sitting";
import { answer, examOf, play, replayAll, sit } from "../testing/exams";

afterEach(() => void vi.useRealTimers());

/** Ways to work on a mission: the commands of each attempt, and the percentage that they earn. */
const ways = [
  { attempts: [["fix", "diagnose"]], percent: 100 },
  { attempts: [["fix"]], percent: 20 },
  { attempts: [["half", "diagnose"]], percent: 70 },
  { attempts: [["fix", "misdiagnose"], ["diagnose"]], percent: 100 },
  { attempts: [["fix", "diagnose"], ["misdiagnose"]], percent: 0 },
  { attempts: [["diagnose"]], percent: 40 },
  { attempts: [], percent: 0 },
];

/** The work of the student with this number. The tasks have 20, 10, 6 and 4 points. */
function planOf(n: number) {
  const missions = [ways[n % 7]!, ways[(n + Math.floor(n / 7)) % 7]!];
  const answers = [n % 2 === 0, n % 3 === 0];
  const scores = [
    (20 * missions[0]!.percent) / 100,
    (10 * missions[1]!.percent) / 100,
    answers[0] ? 6 : 0,
    answers[1] ? 4 : 0,
  ];
  return { missions, answers, scores };
}

const sum = (scores: readonly number[]) => scores.reduce((a, b) => a + b, 0);

onEachDatabase("a class of 30", (databases) => {
  it("gets the right scores despite a reload, lost connections, a restart and extra time", async () => {
    let db = await databases.fresh();
    vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") });
    const founder = await newClass(db);
    const enrolled: Awaited<ReturnType<typeof enroll>>[] = [];
    for (let n = 0; n < 30; n++) enrolled.push(await enroll(founder));
    const teacher = () => ({ ...founder, db });
    const student = (n: number) => ({ ...enrolled[n]!, db });
    const { examId, assignmentId, taskIds } = await examOf(founder, { needsRoomCode: true });
    const cell = (n: number) => ({ assignmentId, memberId: student(n).memberId });
    // Each of these earns points in both tasks that the incident affects.
    const reloads = 0;
    const reconnects = 9;
    const staysOffline = 27;
    const hasExtraTime = 21;
    await actions["extra-time"](teacher(), { ...cell(hasExtraTime), minutes: 30 });

    const code = (await getExamOverview(teacher(), examId)).times[0]?.roomCode;
    const papers = await Promise.all(enrolled.map((each) => sit(each, examId, code)));
    const missionsOf = papers.map(({ tasks }) =>
      tasks.flatMap((task) => (task.kind === "mission" ? task.mission.id : [])),
    );
    const byFirstTask = group(missionsOf, ([first]) => first);
    expect([...byFirstTask.values()].map(({ length }) => length)).toEqual([10, 10, 10]);
    expect(missionsOf.filter(([first, second]) => first === second)).toEqual([]);
    const draws = await db.draw.findMany({ where: { question: null } });
    const variants = group(draws, (draw) => draw.source + draw.causes + draw.parameters);
    expect(variants.size, "six variants of each of four missions").toBe(24);

    /** Does one mission and one question. Even students hand in their fixes, and odd ones leave them to the server. */
    async function work(n: number, half: number, madeAt = Date.now()): Promise<void> {
      const { missions, answers } = planOf(n);
      for (const [attempt, lines] of missions[half]!.attempts.entries()) {
        await play(student(n), examId, papers[n]!.tasks[half], lines, {
          key: `${half}-${attempt}`,
          playedAt: madeAt - 100 + attempt,
          isFinished: n % 2 === 0 && lines.includes("fix"),
        });
      }
      await answer(student(n), examId, papers[n]!, 2 + half, answers[half]!, madeAt);
    }
    const everyone = enrolled.map((_, n) => n);
    wait(20);
    await Promise.all(everyone.map((n) => work(n, 0)));

    // The server dies while it grades a submission.
    expect(await claimSubmission(db, "lost/1/a/0", minuteMs)).toBeTruthy();
    await db.$disconnect();
    db = openDatabase(databases.target());
    onTestFinished(() => db.$disconnect());
    wait(5);
    const reloaded = await sit(student(reloads), examId);
    expect(reloaded.tasks).toEqual(papers[reloads]!.tasks);
    expect(Object.keys(reloaded.standing.answers)).toEqual([taskIds[2]]);
    const resumed = await startTask(student(reloads), { examId, taskId: taskIds[0]! });
    expect(resumed.run?.recording.inputs).toHaveLength(2);

    const online = everyone.filter((n) => n !== reconnects && n !== staysOffline);
    await Promise.all(online.filter((n) => n !== hasExtraTime).map((n) => work(n, 1)));
    await getExamStanding(student(hasExtraTime), examId);
    const { rows } = await getExamOverview(teacher(), examId);
    expect(rows.filter(({ isOffline }) => isOffline).map((row) => row.student.id)).toEqual(
      [reconnects, staysOffline].map((n) => student(n).memberId).sort(),
    );
    const offlineAt = Date.now();
    wait(30);
    await work(reconnects, 1, offlineAt);
    wait(15);
    await work(staysOffline, 1, offlineAt);
    await work(hasExtraTime, 1);
    await expect(answer(student(1), examId, papers[1]!, 2, true)).rejects.toMatchObject({
      code: "exam-over",
    });
    wait(21);
    await replayUnfinished(teacher());
    await replayAll(db);

    async function scores() {
      const book = await getGradebook(teacher());
      return everyone.map((n) => {
        const row = book.rows.find((each) => each.student.id === student(n).memberId);
        const result = row?.results[0];
        return result?.counts && `${result.score}/${result.maximum}${result.hold ? "?" : ""}`;
      });
    }
    const expected = everyone.map((n) => `${sum(planOf(n).scores)}/40`);
    expect(await scores()).toEqual(expected.with(staysOffline, "0/40?"));
    const late = (await getExamOverview(teacher(), examId)).rows.find(
      (row) => row.student.id === student(staysOffline).memberId,
    );
    expect(late?.tasks.map(({ state }) => state === "offline")).toEqual([false, true, false, true]);
    await actions["accept-late-work"](teacher(), cell(staysOffline));
    expect(await scores()).toEqual(expected);
    await actions["drop-task"](teacher(), { examId, taskId: taskIds[0], dropped: true });
    expect(await scores()).toEqual(everyone.map((n) => `${sum(planOf(n).scores.slice(1))}/20`));
  });
});
