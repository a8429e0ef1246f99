/** A student's ten minutes. The numbers of saves and polls are those of a visit in Chromium. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Student } from "./student";

export const visitSeconds = 600;

type Action = Exclude<keyof Student, "checkDraft">;
type Step = readonly [second: number, action: Action];

function repeat(action: Action, from: number, until: number, period: number): Step[] {
  const length = Math.ceil((until - from) / period);
  return Array.from({ length }, (_, n) => [from + n * period, action]);
}

/** The student types for half a minute, and then runs the tests and thinks. */
function typeAndThink(from: number): Step[] {
  return [...repeat("save", from, from + 30, 2.75), ...repeat("poll", from + 30, from + 60, 5)];
}

const steps: readonly Step[] = [
  [0, "openHome"],
  [20, "openClass"],
  [35, "openLesson"],
  [175, "finishLesson"],
  [180, "openLab"],
  ...repeat("poll", 185, 220, 5),
  ...[220, 280].flatMap(typeAndThink),
  [338, "openHint"],
  ...[340, 400].flatMap(typeAndThink),
  [458, "openHint"],
  ...typeAndThink(460),
  [520, "save"],
  [522, "passInBrowser"],
  [525, "submit"],
  ...repeat("poll", 530, 575, 5),
  [575, "openHome"],
];

/** Sends the requests of the whole visit, without its pauses. */
export async function rushThroughVisit(student: Student): Promise<void> {
  for (const [, action] of steps) await student[action]();
}

/**
 * Repeats the visit at its real pace, from its second `from` on, until the signal aborts. It leaves
 * out the submission, because the caller decides when students submit.
 */
export async function followVisit(student: Student, from: number, end: AbortSignal): Promise<void> {
  const paced = steps.filter(([, action]) => action !== "submit");
  let ahead = paced.filter(([second]) => second >= from);
  for (let start = performance.now() - from * 1000; ; start += visitSeconds * 1000) {
    for (const [second, action] of ahead) {
      await pause(start + second * 1000 - performance.now(), end);
      if (end.aborted) return;
      await student[action]();
    }
    ahead = paced;
  }
}

/** Acts every `ms`, from a random moment in the first period on, until the signal aborts. */
export async function every(ms: number, end: AbortSignal, act: () => Promise<void>): Promise<void> {
  await pause(Math.random() * ms, end);
  while (!end.aborted) {
    const begun = performance.now();
    await act();
    await pause(ms - (performance.now() - begun), end);
  }
}

function pause(ms: number, end: AbortSignal): Promise<void> {
  return sleep(Math.max(0, ms), undefined, { signal: end }).catch(() => undefined);
}
