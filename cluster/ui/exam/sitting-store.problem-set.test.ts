import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import type { ExamStanding, PaperTask } from "@/lib/contract/exam";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import type { ExamServer, ExamWork } from "./services";
import { SittingStore } from "./sitting-store";
import { generated } from "./testing";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const hour = 60 * 60_000;
const task: PaperTask = {
  id: "latency",
  number: 1,
  points: 1,
  kind: "question",
  question: { ...generated.question, number: {}, options: [] },
};

/** A started problem set of one numeric question. It is due in an hour, and takes late answers for another. */
async function openProblemSet() {
  const dueAt = Date.now() + hour;
  const closesAt = dueAt + hour;
  const answers: Record<string, string> = {};
  function describeStanding(): ExamStanding {
    const now = Date.now();
    const isLate = now >= dueAt + 60_000;
    const terms = { dueAt, latePenalty: 20, timeZone: "UTC", tries: 2 };
    return {
      now,
      title: "Week 1",
      phase: now < closesAt ? "running" : "ended",
      sittingId: "sitting",
      kind: "regular",
      opensAt: 0,
      closesAt,
      endsAt: closesAt,
      minutes: 0,
      hasOwnClock: false,
      needsRoomCode: false,
      isHandedIn: false,
      taskCount: 1,
      hasMissions: false,
      points: 1,
      answers: { ...answers },
      hasReview: now >= closesAt,
      problemSet: { ...terms, isLate, hasSeenSolutions: false, questions: {} },
    };
  }

  const server = {
    standing: vi.fn(async () => ({ value: describeStanding() })),
    start: async () => ({ value: { standing: describeStanding(), tasks: [task] } }),
    save: vi.fn(async (work: ExamWork) => {
      for (const { taskId, option } of work.answers) answers[taskId] = option;
      return { value: describeStanding() };
    }),
    results: vi.fn(async () => ({ value: { score: 0, maximum: 1, tasks: [] } })),
    discard: vi.fn(),
    task: vi.fn(),
  } satisfies ExamServer;
  const storage = memoryStorage();
  const store = new SittingStore(server, () => storage);
  await store.sync();
  return { store, server, dueAt, closesAt };
}

it("sends a typed number once, after a pause", async () => {
  const { store, server } = await openProblemSet();
  for (const typed of ["1", "15", "150"]) await store.answer(task.id, typed);
  await vi.advanceTimersByTimeAsync(1_000);

  expect(server.save.mock.calls).toMatchObject([[{ answers: [{ option: "150" }] }]]);
});

it("does not wait for a pause just before the end, or before a late answer would cost points", async () => {
  const { store, server, dueAt, closesAt } = await openProblemSet();
  for (const end of [dueAt + 60_000, closesAt]) {
    await vi.advanceTimersByTimeAsync(end - 100 - Date.now());
    server.save.mockClear();
    await store.answer(task.id, `${end}`);
    expect(server.save).toHaveBeenCalledOnce();
  }
});

it("saves the number that is being typed before it checks it", async () => {
  const { store, server } = await openProblemSet();
  await store.answer(task.id, "150");
  await store.check(task.id);

  expect(server.save.mock.calls).toMatchObject([
    [{ answers: [{ option: "150" }] }],
    [{ check: { option: "150" } }],
  ]);
});

it("shows the solutions to open questions only on request, because they rule out an extension", async () => {
  const { store, server } = await openProblemSet();
  await vi.advanceTimersByTimeAsync(3 * hour);
  await store.sync();
  expect(store.state().offersResults).toBe(true);
  expect(server.results).not.toHaveBeenCalled();

  await store.showResults();
  expect(store.state().results).toBeDefined();
});

it("asks nothing in a hidden tab until the due date is over", async () => {
  const { store, server } = await openProblemSet();
  vi.stubGlobal("document", { hidden: true });
  vi.stubGlobal("addEventListener", vi.fn());
  vi.stubGlobal("window", new EventTarget());
  onTestFinished(store.watch());
  await vi.advanceTimersByTimeAsync(0);
  server.standing.mockClear();

  await vi.advanceTimersByTimeAsync(hour);
  expect(server.standing).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(2 * 60_000);
  expect(store.state().standing?.problemSet?.isLate).toBe(true);
});
