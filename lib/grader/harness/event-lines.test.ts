import { runInThisContext } from "node:vm";
import { expect, test } from "vitest";
import type { Capabilities, Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import { type Factory, Loader } from "./loader";
import type { GuestEvent, StartOptions } from "./protocol";
import { Runner } from "./runner";
import { shownEvents } from "./shown-trace";

const modules = {
  given: `(exports) => {
    exports.say = (log, text) => log.info(text);
  }`,
  node: `(exports, require) => {
    exports.talker = ({ net, log, timers }) => ({
      onStart() {
        net.send("other", "hello");
        require("./given").say(log, "sent");
        timers.set("later", 50);
      },
      onTimer() {
        throw new Error("broken");
      },
    });
    exports.sleeper = async ({ clock }) => {
      clock.setTimer(20, () => {});
      await clock.sleep(10);
      await clock.sleep(10.5);
    };
  }`,
};

interface Student {
  readonly given: { say(log: Capabilities["log"], text: string): void };
  readonly node: {
    talker(cap: Capabilities): object;
    sleeper(cap: Pick<Capabilities, "clock">): Promise<void>;
  };
}
type Script = (sim: Simulation, student: Student) => void | Promise<void>;
const title = { en: "wrong", zh: "错误" };

/** Runs a test that plays the script and fails. */
async function run(script: Script, options: Partial<StartOptions>, hidden = false) {
  const loader = new Loader({});
  for (const [id, code] of Object.entries(modules)) {
    loader.define(id, runInThisContext(code, `student/${id}.ts`) as Factory, {
      "./given": "given",
    });
  }
  const runner = new Runner(
    [
      {
        id: "t",
        group: "g",
        title,
        hidden,
        async body(t) {
          await script(t.sim(), t.student as unknown as Student);
          t.fail(title);
        },
      },
    ],
    loader,
  );
  runner.start({ seed: 1, ...options });
  const events: GuestEvent[] = [];
  while (events.at(-1)?.type !== "done") {
    await drain();
    events.push(...((runner.pump() ?? []) as GuestEvent[]));
  }
  const { report } = events.find((event) => event.type === "finished")!;
  const lineOf = (id: number) => {
    const at = report.traceLines?.find((line) => line.events.includes(id))?.at;
    return at ? `${at.file}:${at.line}` : "none";
  };
  return { report, done: events.at(-1), lineOf };
}

const talk: Script = (sim, { node, given }) => {
  sim.spawn("other", ({ log }) => ({ onMessage: () => given.say(log, "heard") }));
  sim.spawn("talker", (cap) => node.talker(cap));
  sim.advanceSync(100);
};
const own = { linesOf: ["node.ts"] };

test("an event gets the student's innermost line, and none if only other code was running", async () => {
  const { report, lineOf } = await run(talk, own);
  expect(report.trace?.events.map(({ id, kind }) => `${kind} ${lineOf(id)}`)).toEqual([
    "start none",
    "start none",
    "send node.ts:4",
    "log node.ts:5",
    "deliver none",
    "log none",
    "timer node.ts:6",
    "error node.ts:9",
  ]);
});

test("an event on a given line gets the line that called it", async () => {
  const options = { linesOf: ["node.ts", "given.ts"], givenLines: { "given.ts": [2] } };
  const { report, lineOf } = await run(talk, options);
  const logs = report.trace!.events.filter(({ kind }) => kind === "log");
  expect(logs.map(({ id }) => lineOf(id))).toEqual(["node.ts:5", "none"]);
});

test("only a run that asks has lines, and its report and digest are otherwise the same", async () => {
  const plain = await run(talk, {});
  const asked = await run(talk, own);
  const { traceLines, ...rest } = asked.report;
  expect(traceLines).toHaveLength(4);
  expect(rest).toStrictEqual(plain.report);
  expect(asked.done).toEqual(plain.done);
});

test("a hidden test reports neither a trace nor lines", async () => {
  const { report } = await run(talk, own, true);
  expect(report.failure).toEqual({ code: "hidden" });
  expect([report.trace, report.traceLines]).toEqual([undefined, undefined]);
});

test.each<[string, Script]>([
  ["a process", (sim, { node }) => void sim.spawn("p", (cap) => node.sleeper(cap))],
  ["the test", (sim, { node }) => void node.sleeper(sim)],
])("a timer on the clock of %s gets the line that set it", async (_, start) => {
  const script: Script = async (sim, student) => {
    await start(sim, student);
    sim.clock.setTimer(15, () => {});
    await sim.advance(100);
  };
  const { report, lineOf } = await run(script, own);
  const timers = report.trace?.events.filter(({ kind }) => kind === "timer");
  expect(timers?.map(({ id, time }) => `${time} ${lineOf(id)}`)).toEqual([
    "10 node.ts:14",
    "15 none",
    "20 node.ts:13",
    "20.5 node.ts:15",
  ]);
  expect(report.trace).toEqual((await run(script, {})).report.trace);
});

test("the lines of a long trace are those of the events at its end", async () => {
  const { report } = await run((sim, { node }) => {
    sim.spawn("early", (cap) => node.talker(cap)).crash();
    sim.spawn("sink", () => ({}));
    const client = sim.client("client");
    for (let i = 0; i < shownEvents / 2; i++) client.send("sink", i);
    sim.advanceSync(1_000);
    sim.spawn("late", (cap) => node.talker(cap));
  }, own);
  const events = report.trace?.events ?? [];
  // The early crash is kept, because that process is still down.
  expect(events).toHaveLength(shownEvents + 1);
  expect(report.traceLines?.map((line) => [line.at.line, line.events])).toEqual([
    [4, [events.at(-2)?.id]],
    [5, [events.at(-1)?.id]],
  ]);
});
