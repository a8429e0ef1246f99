import { expect, it } from "vitest";
import type { TestContext } from "@/lib/grader/harness/api";
import { TestRun } from "@/lib/grader/harness/context";
import { checkReturnType, numberType } from "./return-type";
import { sequences, type Sequence } from "./sequences";

const rule = { en: "The rule.", zh: "规则。" };

/** Plays sequences in the real harness, and returns the failure and the log that it would report. */
async function reportSequences(
  play: (run: Sequence, log: (text: string) => void, t: TestContext<unknown>) => void,
) {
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
  const done = sequences(t, { count: 5, length: 20 }, (run) => play(run, log, t));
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

function violateInvariant(t: TestContext<unknown>): void {
  const sim = t.sim();
  sim.invariant("one leader", () => "two leaders");
  sim.at(1, () => {});
  sim.runSync();
}

it.each<[string, (t: TestContext<unknown>) => unknown, string, object]>([
  ["t.fail", (t) => t.fail(rule, { actual: 3 }), rule.en, { actual: "3" }],
  ["t.expect", (t) => t.expect(3, rule).toBe(4), rule.en, { expected: "4", actual: "3" }],
  [
    "a wrong type",
    (t) => checkReturnType(t, "len", numberType, true),
    "returned a boolean",
    { actual: "true" },
  ],
  [
    "an invariant",
    violateInvariant,
    "exception",
    { thrown: expect.stringContaining("two leaders") },
  ],
])("lists the steps and the log of a sequence that %s ends", async (_, end, heading, details) => {
  const { failure, lines, logs } = await reportSequences((run, log, t) => {
    while (run.next()) {
      const value = run.pick(1, 2, 3, 4, 7);
      run.note(["add", value]);
      log(`added ${value}`);
      if (value === 7) end(t);
    }
  });
  expect(lines).toEqual([expect.stringContaining(heading), "Steps:", "`add(7)`"]);
  expect(logs).toEqual(["added 7"]);
  expect(failure).toMatchObject(details);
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
