import { describe, expect, test } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import type { TestContext } from "./api";
import { Loader } from "./loader";
import type { EarlyEvent, GuestEvent, StartOptions } from "./protocol";
import { Runner } from "./runner";

type Body = (t: TestContext<unknown>) => void | Promise<void>;
const wrong = { en: "wrong", zh: "错误" };

/** Runs tests of one stage. */
function run(...bodies: Body[]) {
  return runStages({ g: bodies });
}

/** Runs tests, given by their stage's id. */
async function runStages(
  stages: Record<string, Body[]>,
  options: Pick<StartOptions, "first"> = {},
) {
  const tests = Object.entries(stages).flatMap(([group, bodies]) =>
    bodies.map((body, i) => ({ id: `${group}${i}`, group, title: wrong, hidden: false, body })),
  );
  const runner = new Runner(tests, new Loader({}));
  runner.start({ seed: 1, ...options });
  const events: (GuestEvent | EarlyEvent)[] = [];
  for (;;) {
    await drain();
    events.push(...(runner.pump() ?? []));
    const last = events.at(-1);
    if (last?.type !== "done") continue;
    const reports = events.flatMap((event) => (event.type === "finished" ? [event.report] : []));
    return { events, reports, digest: last.traceHash };
  }
}

/** Takes the place of the first simulation, which is always traced. */
const passes: Body = (t) => void t.sim();

/** A test with one observed process. It records for each run whether it was traced. */
function observed(then: (run: number, ...given: Parameters<Body>) => void) {
  const traced: boolean[] = [];
  const body: Body = (t) => {
    let looked = false;
    t.sim().spawn("p", () => ({}), { observe: () => (looked = true) });
    then(traced.push(looked), t);
  };
  return { traced, body };
}

describe("the trace of a test", () => {
  test("is not recorded while the test passes, except in the first test that simulates", async () => {
    const first = observed(() => undefined);
    const second = observed(() => undefined);
    await run(() => undefined, first.body, second.body);
    expect([first.traced, second.traced]).toEqual([[true], [false]]);
  });

  test("of the first test is in the digest", async () => {
    const noting = (text: string) => run((t) => void t.sim().note(text));
    expect((await noting("a")).digest).not.toBe((await noting("b")).digest);
  });

  test("comes from a second run if the test fails, for as many tests as a report has traces", async () => {
    const failing = Array.from({ length: 5 }, () => observed((_, t) => t.fail(wrong)));
    const { reports } = await run(passes, ...failing.map(({ body }) => body));
    expect(failing.map(({ traced }) => traced.length)).toEqual([2, 2, 2, 2, 1]);
    expect(reports[1]?.trace?.events.map(({ kind }) => kind)).toEqual(["start", "state"]);
    expect(reports[5]).toMatchObject({ status: "failed", failure: { message: wrong } });
  });

  test("gives no second chance", async () => {
    const { body } = observed((nth, t) => {
      if (nth === 1) t.fail(wrong);
    });
    const [, report] = (await run(passes, body)).reports;
    expect(report?.status).toBe("failed");
    expect(report?.trace).toBeUndefined();
  });

  test.each([
    [1, "passed"],
    [0, "failed"],
  ])("is there for a test that reads it and expects %i events", async (count, status) => {
    const { reports } = await run(passes, (t) => {
      const sim = t.sim();
      sim.note("one");
      t.expect(sim.trace().events.length, wrong).toBe(count);
    });
    expect(reports[1]?.status).toBe(status);
  });
});

describe("a stage that runs first", () => {
  const plain: Body = () => undefined;
  const notes: Body = (t) => void t.sim().note("passed");
  const fails: Body = (t) => {
    t.sim().note("failed");
    t.fail(wrong);
  };

  test("reports before any other test runs, and its tests run only once", async () => {
    const ran: string[] = [];
    const named = (name: string) => () => void ran.push(name);
    const stages = { a: [named("a0")], b: [named("b0"), named("b1")], c: [named("c0")] };
    const { events } = await runStages(stages, { first: "b" });
    expect(ran).toEqual(["b0", "b1", "a0", "c0"]);
    expect(events.slice(0, 3)).toMatchObject([
      { type: "early", report: { id: "b0", status: "passed" } },
      { type: "early", report: { id: "b1", status: "passed" } },
      { type: "started", test: "a0" },
    ]);
  });

  test("has a trace for its first failure only", async () => {
    const { events } = await runStages({ a: [notes], b: [fails, fails] }, { first: "b" });
    const early = events.flatMap((event) => (event.type === "early" ? [event.report] : []));
    expect(early.map(({ trace }) => trace !== undefined)).toEqual([true, false]);
  });

  test.each<[string, Record<string, Body[]>]>([
    ["it has the first test that simulates", { a: [plain], b: [plain, notes, notes], c: [notes] }],
    ["an earlier stage has that test", { a: [notes], b: [notes] }],
    ["earlier failures use up the traces", { a: [fails, fails, fails, fails], b: [fails, fails] }],
    ["its failures get the last traces", { a: [fails], b: [fails, fails, fails], c: [fails] }],
  ])("changes no other event if %s", async (_, stages) => {
    const { events } = await runStages(stages, { first: "b" });
    expect(events.filter(({ type }) => type !== "early")).toEqual((await runStages(stages)).events);
  });
});

describe("a test that forgets to wait", () => {
  type Context = TestContext<unknown>;
  const runSimulation = async (t: Context, atEnd = () => {}) => {
    const sim = t.sim();
    for (const time of [1, 2, 3]) sim.at(time, () => {});
    sim.at(4, atEnd);
    await sim.run();
  };
  const plan = { count: 3, processes: ["a"], until: 10 };

  test.each<[string, (t: Context, check: () => void) => Promise<unknown>]>([
    ["seeds", (t, check) => t.seeds(3, () => runSimulation(t).then(check))],
    ["schedules", (t, check) => t.schedules(plan, check)],
    ["failEachCall", (t, check) => t.failEachCall(() => runSimulation(t).then(check))],
    ["a helper's search", async (t, check) => void (await t.schedules(plan, check))],
    ["a simulation", runSimulation],
    [
      "a helper's assertion",
      (t, check) =>
        runSimulation(t)
          .then(() => t.expect(check).not.toThrow())
          .catch(() => {}),
    ],
  ])("still gets the result of %s", async (_, start) => {
    const throwError = () => {
      throw new Error("wrong");
    };
    // Vitest would otherwise report the forgotten promises.
    const ignore = () => {};
    process.on("unhandledRejection", ignore);
    const { reports } = await run(
      (t) => void start(t, throwError),
      (t) => void start(t, () => {}),
    );
    process.off("unhandledRejection", ignore);
    expect(reports.map(({ status }) => status)).toEqual(["failed", "passed"]);
  });
});
