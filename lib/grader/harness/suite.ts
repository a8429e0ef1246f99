import type { Simulation, SimulationOptions } from "@/lib/sim";
import type { Failure } from "../../contract/report";
import type { Score } from "../../contract/score";
import { toText, type Text } from "../../contract/text";
import type { Suite, SuiteBuilder, TestContext, TestResult } from "./api";
import type { AssertionObserver } from "./assertion-observer";
import type { Loader } from "./loader";
import type { ModuleTimers } from "./module-timers";
import type { Sources } from "./stack";

/** The runner's services for tests that share their modules. Each program has its own. */
export interface TestHost {
  readonly sources: Sources;
  readonly createLoader: () => Loader;
  /** Resolves when the microtask queue is empty. */
  readonly drain: () => Promise<void>;
  /** Evaluates the student's modules again. */
  readonly evaluate: (timers?: ModuleTimers) => Record<string, object>;
  /** Returns a function that drops whatever the running test has logged and simulated since. */
  readonly mark: () => () => void;
  /** See `TestRun.runPart`. */
  readonly runPart: (body: () => unknown, options?: Partial<SimulationOptions>) => Promise<void>;
  /** Call this for a test that has simulated without any assertion. */
  readonly noteNoAssertion: () => void;
  readonly findAssertionObserver: () => AssertionObserver | undefined;
  readonly findSimulation: () => Simulation | undefined;
  /** Returns the running test's first unhandled rejection, and forgets it. */
  readonly takeRejection: () => Promise<Pick<Failure, "thrown" | "at"> | undefined>;
}

/** A suite that the build writes. Unlike an author's, it may use the host and add globals. */
export interface HostedSuite {
  /** Runs before the realm is frozen, and returns more objects to freeze. */
  readonly prepareRealm: (realm: typeof globalThis) => object[];
  /** The modules of Node that student code may import, by names that start with `node:`. */
  readonly nodeModules: ReadonlyMap<string, object>;
  readonly define: (
    builder: Pick<SuiteBuilder<unknown>, "group"> & {
      test(id: string, title: Text | string, body: TestDefinition["body"]): void;
    },
  ) => void;
}

/** One test as its suite declares it. */
export interface TestDefinition {
  readonly id: string;
  readonly group: string;
  readonly title: Text;
  readonly hidden: boolean;
  readonly body: (t: TestContext<Record<string, object>>, host: TestHost) => TestResult;
}

/** The test of an open problem. Its group has the same id. */
export interface OpenProblemDefinition extends Omit<TestDefinition, "body"> {
  readonly score: (t: TestContext<Record<string, object>>) => Score | Promise<Score>;
}

export interface GroupDefinition {
  readonly id: string;
  readonly title: Text;
}

export interface Declared {
  readonly groups: readonly GroupDefinition[];
  readonly tests: readonly TestDefinition[];
  readonly openProblem: OpenProblemDefinition | undefined;
}

/**
 * Collects a lab's groups and tests, the visible ones first. Throws for duplicate ids and for tests
 * outside a group.
 */
export function declare<M>(visible: Suite<M>, hidden?: Suite<M>): Declared {
  const groups = new Map<string, GroupDefinition>();
  const tests = new Map<string, TestDefinition>();
  let openProblem: OpenProblemDefinition | undefined;
  const add = (suite: Suite<M>, isHidden: boolean) => {
    let current: string | undefined;
    suite.define({
      group(id, title, define) {
        if (!isHidden && groups.has(id)) throw new Error(`group "${id}" is declared twice`);
        if (!groups.has(id)) groups.set(id, { id, title: toText(title) });
        current = id;
        define();
        current = undefined;
      },
      test(id, title, body) {
        if (current === undefined) throw new Error(`test "${id}" is in no group`);
        if (tests.has(id)) throw new Error(`test "${id}" is declared twice`);
        tests.set(id, {
          id,
          group: current,
          title: toText(title),
          hidden: isHidden,
          body: body as (t: TestContext<unknown>) => TestResult,
        });
      },
      openProblem(id, title, body) {
        if (isHidden || openProblem) throw new Error("a lab has one open problem, in tests.ts");
        const score = body as OpenProblemDefinition["score"];
        openProblem = { id, group: id, title: toText(title), hidden: false, score };
      },
    });
  };
  add(visible, false);
  if (hidden) add(hidden, true);
  if (openProblem && (groups.has(openProblem.id) || tests.has(openProblem.id)))
    throw new Error(`the open problem "${openProblem.id}" has the id of a group or a test`);
  return { groups: [...groups.values()], tests: [...tests.values()], openProblem };
}
