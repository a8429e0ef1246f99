import { expect, it } from "vitest";
import type { SittingPhase, TaskResult, TaskState } from "@/lib/contract/exam";
import {
  attendanceOf,
  mayShowQuestions,
  type Progress,
  refreshInterval,
  summarizeBy,
  summarizeEntries,
} from "./summary";

const task = (state: TaskState, share = 0, source = "easy"): TaskResult => ({
  taskId: "one",
  kind: "mission",
  points: 40,
  isDropped: false,
  source,
  state,
  share,
  shareWithLateWork: share,
});
const row = (phase: SittingPhase, ...tasks: TaskResult[]): Progress => ({
  phase,
  isOffline: false,
  tasks,
});

it("tells who has not started, is working, is offline, has finished or missed the exam", () => {
  const offline = { ...row("running"), isOffline: true };
  const rows = [row("waiting"), row("ready"), row("running"), offline, row("ended"), row("missed")];
  expect(rows.map(attendanceOf).join(" ")).toBe("absent absent working offline finished missed");
});

it("averages only final results, with no answer as zero", () => {
  const rows = [
    row("ended", task("graded", 1), { ...task("graded", 1), taskId: "two" }),
    row("ended", task("graded", 0.5, "hard")),
    row("ended", task("unanswered", 0, "hard")),
    row("ended", task("unverified")),
    row("ended", task("offline")),
    row("running", task("graded", 1)),
    row("missed"),
  ];
  const ofTask = summarizeBy(rows, ({ taskId }) => taskId);
  const ofEntry = summarizeBy(rows, ({ source }) => source);
  expect(ofEntry("easy")).toEqual({ drawn: 5, graded: 2, fullMarks: 2, percent: 100 });
  expect(ofTask("one")).toEqual({ drawn: 6, graded: 3, fullMarks: 1, percent: 50 });
  expect(ofEntry("hard")).toMatchObject({ drawn: 2, graded: 2, percent: 25 });
  expect(ofEntry("unused")).toMatchObject({ drawn: 0, percent: null });
});

it("counts a right answer in full, however late it was", () => {
  const late = (share: number, penalty: number): TaskResult => ({
    ...task("graded", share),
    kind: "question",
    tries: { used: 1, at: 0, verdict: undefined, isUnreadable: false, penalty },
  });
  const tasks = [late(0.8, 20), late(0, 100), late(0, 0), { ...late(0.5, 20), isSet: true }];
  const summarize = summarizeBy([row("ended", ...tasks)], ({ source }) => source);
  expect(summarize("easy")).toMatchObject({ graded: 4, fullMarks: 2, percent: 62.5 });
});

it("lists the entry with the lowest average first, and one that nobody drew last", () => {
  const tasks = [{ kind: "mission" as const, pool: ["unused", "easy", "hard"] }];
  const rows = [row("ended", task("graded", 1)), row("ended", task("graded", 0, "hard"))];
  const sources = summarizeEntries({ tasks, rows }).map(({ source }) => source);
  expect(sources).toEqual(["hard", "easy", "unused"]);
});

it("keeps updating after the exam has closed, while a replay or a make-up is outstanding", () => {
  const closed = (...rows: Progress[]) => refreshInterval({ isClosed: true, rows });
  expect(closed(row("ended", task("graded")), row("missed"))).toBeUndefined();
  expect(closed(row("ended", task("verifying")))).toBe(10_000);
  expect(closed(row("running"))).toBe(10_000);
  expect(closed(row("waiting"))).toBe(30_000);
  expect(refreshInterval({ isClosed: false, rows: [] })).toBe(30_000);
});

it("folds a closed exam's questions until every make-up and retake has ended", () => {
  const makeUp = { opensAt: 0, closesAt: 1, hasStarted: false, roomCode: "ABC" };
  const isShown = (...rows: Progress[]) => mayShowQuestions({ isClosed: true, rows });
  for (const phase of ["waiting", "ready", "ended"] as const)
    expect(isShown(row("ended"), { ...row(phase), makeUp }), phase).toBe(false);
  const started = { ...makeUp, hasStarted: true };
  expect(isShown({ ...row("running"), makeUp: started })).toBe(false);
  expect(isShown({ ...row("ended"), makeUp: started }, row("missed"))).toBe(true);
});
