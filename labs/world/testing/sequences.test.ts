import { expect, it } from "vitest";
import { TestRun } from "@/lib/grader/harness/context";
import { sequences, type Sequence } from "./sequences";

const rule = { en: "The rule.", zh: "规则。" };

/** Plays sequences in the real harness, and returns the failure and the log that it would report. */
async function reportSequences(play: (run: Sequence, log: (text: string) => void) => void) {
  const running = new TestRun({
    seed: 1,
    sources: new Map(),
    drain: () => Promise.resolve(),
    whenDrained: queueMicrotask,
    drainRejections: () => Promise.resolve(),
    traced: true,
  });
  const t = running.context(() => ({}));
  const log = (text: string): void => running.lines.add("log", [text], 0);
  log("from an earlier series of sequences");
  const done = sequences(t, { count: 5, length: 20 }, (run) => play(run, log));
  await expect(done).rejects.toThrow();
  const { failure } = running;
  const logs = running.lines.all().map(({ text }) => text);
  return { failure, logs, lines: failure?.message?.en.split("\n") };
}

it("lists one call on each line, and keeps only the log of those calls", async () => {
  const { lines, logs } = await reportSequences((run, log) => {
    let sevens = 0;
    while (run.next()) {
      const value = run.pick(1, 2, 7);
      run.note(["add", value]);
      log(`added ${value}`);
      if (value === 7) sevens++;
      run.check(rule, "isValid()", sevens < 2, true);
    }
  });
  expect(lines).toEqual(["The rule.", "Steps:", "`add(7)`", "`add(7)`", "Checked: `isValid()`"]);
  expect(logs).toEqual(["added 7", "added 7"]);
});

it("shows the exception that it announces, even without a line of the student's", async () => {
  const { failure } = await reportSequences(() => {
    throw new RangeError("too far");
  });
  expect(failure?.message?.en).toContain("led to an exception");
  expect(failure?.thrown).toBe("RangeError: too far");
});

it("prints values as code, and leaves their strings unchanged", async () => {
  const { lines } = await reportSequences((run) => {
    run.note(["add", { tags: ["a,b", undefined], "a/b": {}, absent: undefined }]);
    run.fail(rule);
  });
  expect(lines?.at(-1)).toBe('`add({ tags: ["a,b", undefined], "a/b": {} })`');
});

it("leaves out whole steps of a long sequence, and counts them", async () => {
  const { lines = [] } = await reportSequences((run) => {
    for (let i = 0; i < 500; i++) run.note(["add", i]);
    run.fail(rule, "len()");
  });
  const omitted = 500 - lines.filter((line) => line.startsWith("`add")).length;
  expect(lines.slice(2, 4)).toEqual([
    `(Earlier steps not shown: ${omitted})`,
    `\`add(${omitted})\``,
  ]);
  expect(lines.at(-1)).toBe("Checked: `len()`");
});
