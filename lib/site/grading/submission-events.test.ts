import { getEventListeners, setMaxListeners } from "node:events";
import { setImmediate as nextIteration } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import type { SubmissionResult } from "@/lib/progress";
import { serverStopping } from "./events";
import { QueueWatch } from "./queue-watch";
import { submissionEvents } from "./submission-events";

const queued: SubmissionResult = {
  id: "s",
  lab: "l",
  labVersion: "v",
  state: "queued",
  at: 0,
};

test("one person has twenty streams at most; closing one makes room, and others are not concerned", () => {
  const open = (person: string, signal = new AbortController().signal) =>
    submissionEvents(person, "s", () => Promise.resolve(queued), signal, {
      follow: () => () => undefined,
    });
  const first = new AbortController();
  const rest = new AbortController();
  setMaxListeners(0, rest.signal);
  open("eve", first.signal);
  for (let i = 1; i < 20; i++) open("eve", rest.signal);
  expect(() => open("eve", rest.signal)).toThrow(
    expect.objectContaining({ code: "too-many-requests" }),
  );
  expect(open("ada", rest.signal).status).toBe(200);
  first.abort();
  expect(open("eve", rest.signal).status).toBe(200);
  rest.abort();
  expect(getEventListeners(serverStopping(), "abort")).toEqual([]);
});

test("a stream ends if its reader left before it began", async () => {
  const events = submissionEvents("ada", "s", async () => queued, AbortSignal.abort(), {
    follow: () => () => undefined,
  });
  expect(await events.text()).toContain('"state":"queued"');
});

test("a stream tells the place in line, and a verdict that another process recorded", async () => {
  const places = [7, 7, 2];
  let submission = queued;
  const watch = new QueueWatch(async () => {
    const place = places.shift();
    if (!place) submission = { ...queued, state: "graded" };
    return new Map(place ? [["s", place]] : []);
  });
  const events = submissionEvents(
    "ada",
    "s",
    async () => submission,
    new AbortController().signal,
    watch,
  );
  expect((await events.text()).match(/"place":\d+|graded/g)).toEqual([
    '"place":7',
    '"place":2',
    "graded",
  ]);
});

test("far back in line, small moves wait for the heartbeat; near the front, each is sent", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const leave = new AbortController();
  let move: (place: number) => void = () => undefined;
  const events = submissionEvents("ada", "s", async () => queued, leave.signal, {
    follow: (_, listener) => {
      move = listener;
      return () => undefined;
    },
  });
  await nextIteration();
  for (let place = 1000; place >= 850; place--) move(place);
  vi.advanceTimersToNextTimer();
  for (const place of [10, 9, 8]) move(place);
  leave.abort();
  const sent = (await events.text()).match(/(?<="place":)\d+/g)?.map(Number);
  expect(sent).toEqual([1000, 900, 850, 10, 9, 8]);
});
