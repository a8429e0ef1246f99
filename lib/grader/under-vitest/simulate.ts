/** `@reconcile/vitest` under Vitest itself. It runs the body in the runner that labs use. */
import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, vi } from "vitest";
import * as api from "@reconcile/api";
import { formatListedFault, listFaults } from "@/lib/contract/fault-list";
import type { TestReport } from "../../contract/report";
import type { TestContext } from "../harness/api";
import { Runner } from "../harness/runner";
import type { TestDefinition } from "../harness/suite";
import { followAwaits } from "../harness/vitest/lives";
import { runSimulated, simulateMessages } from "../harness/vitest/run-simulated";
import type * as types from "../harness/vitest/simulate-types";
import { SimulatedTime } from "../harness/vitest/simulated-time";
import { drawDiagram } from "./diagram";
import { SolutionLoader } from "./solution-loader";
import { withSimulatedTime } from "./stub-time";
import { markSimulating } from "./student-exports";

type Report = Omit<TestReport, "realMs">;

followAwaits();
markSimulating();
// A lab does not time a simulation. With Vitest's five seconds, a slow machine would decide the result.
vi.setConfig({ testTimeout: 300_000 });

let isRunning = false;

export const simulate: typeof types.simulate = (body) => {
  const ended = runAlone(body as (t: TestContext<unknown>) => unknown);
  // The test also waits for it, and fails with it, if it forgets to.
  ended.catch(() => {});
  onTestFinished(({ task }) => (task.result?.state === "fail" ? undefined : ended));
  return ended;
};

async function runAlone(body: (t: TestContext<unknown>) => unknown): Promise<void> {
  if (isRunning) throw new Error(simulateMessages.nested);
  isRunning = true;
  try {
    await run(body);
  } finally {
    isRunning = false;
  }
}

async function run(body: (t: TestContext<unknown>) => unknown): Promise<void> {
  const seed = Number(process.env.SEED ?? 1);
  let thrown: unknown;
  const runBody: TestDefinition["body"] = async (t, host) => {
    try {
      await withSimulatedTime(new SimulatedTime(host.findSimulation), () =>
        runSimulated(t, host, body),
      );
    } catch (error) {
      thrown = error;
      throw error;
    }
  };
  const test = { id: "", group: "", title: { en: "", zh: "" }, hidden: false, body: runBody };
  const loader = new SolutionLoader(expect.getState().testPath ?? "", api);
  const runner = new Runner([test], loader);
  runner.start({ seed });
  const report = await pump(runner);
  if (!report.failure) return;
  // Vitest shows the original error with its line and its difference.
  const error = thrown instanceof Error ? thrown : new Error(report.failure.thrown);
  const { expected, actual } = report.failure;
  const values = expected === undefined ? {} : { expected, actual };
  const message = describeRun(error.message, report, seed);
  // Some reporters print only the stack, which starts with the message.
  const stack = error.stack?.replace(error.message, () => message);
  throw Object.assign(error, values, { message, stack });
}

async function pump(runner: Runner): Promise<Report> {
  for (;;) {
    await setImmediate();
    for (const event of runner.pump() ?? []) {
      if (event.type === "finished") return event.report;
      if (event.type === "stopped") throw new Error(event.stop.message ?? event.stop.code);
    }
  }
}

function describeRun(
  message: string,
  { failure, seed, schedule, trace }: Report,
  baseSeed: number,
) {
  const explanation = failure?.message?.en ?? message;
  const origin = seed === baseSeed ? `Seed ${seed}` : `Seed ${seed}, derived from SEED=${baseSeed}`;
  const lines = schedule && listFaults(schedule).map((fault) => formatListedFault(fault, "en"));
  const faults = lines && (lines.join("\n") || "no faults");
  const parts = [
    ...new Set([message, explanation]),
    faults ? `${origin}. The shortest schedule that fails:\n${faults}` : `${origin}.`,
    trace && drawDiagram(trace),
  ];
  return parts.filter(Boolean).join("\n\n");
}
