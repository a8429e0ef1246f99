import { restoreAllMocks } from "@vitest/spy";
import type { TestContext } from "../api";
import { AssertionFailed, returnedFalse } from "../failures";
import type { TestHost } from "../suite";
import { Assertions, type Exceptions } from "./assertions";
import { Collector, type CollectedTest, type Scope, type Step } from "./collect";
import { createContext } from "./context";
import { forgetThrown } from "./escaped-errors";
import { expect } from "./expect";
import { evaluateTestFile, type TestFile } from "./modules";
import { resetRealm } from "./realm";
import { startTest } from "./spies";
import { passTime, settle } from "./time";
import { resetSpies, type FileConfig } from "./vi";

/** One evaluation of a test file. Its tests run in order and share its state, as in Vitest. */
export class FileRun {
  /** The running test's context and host, for `simulate`. It is undefined during collection. */
  static running: { readonly t: TestContext<unknown>; readonly host: TestHost } | undefined;
  /** The index of the next test. */
  position = 0;
  tests: readonly CollectedTest[] = [];
  private readonly config: FileConfig = { testTimeout: 5_000, hookTimeout: 10_000 };
  /** The outcome of each block's `beforeAll` hooks. If they fail, all of its tests do. */
  private readonly entered = new Map<Scope, Promise<void>>();
  private readonly host: TestHost;

  constructor(host: TestHost) {
    this.host = host;
  }

  /** @returns the file's tests, including those that are only planned with `todo` */
  async collect(file: TestFile, seed: number, recordsOrigins = false): Promise<CollectedTest[]> {
    const { host, config } = this;
    FileRun.running = undefined;
    restoreAllMocks();
    forgetThrown();
    resetRealm(seed, host.drain);
    Assertions.current = new Assertions(host.sources);
    const collector = new Collector(recordsOrigins);
    const collecting = collector.collect(() => evaluateTestFile(file, host, collector, config));
    await settle(collecting, config.hookTimeout);
    const all = await collecting;
    this.tests = all.filter(({ mode }) => mode !== "todo");
    return all;
  }

  /**
   * Runs the next test with its hooks, and throws its first failure.
   * @param chooseBody may replace the test's function
   */
  async runNext(
    t: TestContext<unknown>,
    exceptions?: Exceptions,
    chooseBody = (body: Step["body"]) => body,
  ): Promise<void> {
    FileRun.running = { t, host: this.host };
    const test = this.tests[this.position++] as CollectedTest;
    const assertions = new Assertions(this.host.sources, exceptions);
    assertions.observer = this.host.findAssertionObserver();
    Assertions.current = assertions;
    startTest();
    const context = createContext(test.titles.at(-1) ?? "");
    const cleanups: Step[] = [];
    const errors: unknown[] = [];
    const noteError = (error: unknown) => errors.push(...assertions.takeFailures(error));
    try {
      for (const scope of test.scopes) await this.enter(scope);
      assertions.count = 0;
      resetSpies(this.config);
      for (const scope of test.scopes) await this.setUp(scope.beforeEach, context, cleanups);
      await this.runBody({ ...test, body: chooseBody(test.body) }, context, assertions);
    } catch (error) {
      noteError(error);
    }
    const nextScopes = this.tests[this.position]?.scopes ?? [];
    const endingScopes = test.scopes.filter((scope) => !nextScopes.includes(scope));
    const teardownSteps = [
      ...endingScopes.flatMap((scope) => [...scope.cleanups, ...scope.afterAll]),
      ...cleanups,
      ...test.scopes.flatMap((scope) => scope.afterEach),
    ];
    for (const hook of teardownSteps.reverse())
      await runStep(hook, context, this.config.hookTimeout).catch(noteError);
    errors.push(...assertions.takeFailures());
    if (assertions.observer?.noteEnd) {
      assertions.observer.noteEnd();
      await runLeftoverTimers();
    }
    if (errors.length > 0) throw assertions.explain(errors[0]);
  }

  private async runBody(test: Step, context: object, assertions: Assertions): Promise<void> {
    const timeout = test.timeout ?? this.config.testTimeout;
    assertions.hasAsserted = assertions.hasSimulated = false;
    const ownContext = Object.assign(Object.create(context) as object, { expect });
    const result = await runStep(test, ownContext, timeout);
    if (result === false) throw new AssertionFailed(returnedFalse);
    if (result === true) assertions.begin();
    await settle(assertions.awaitPending(), timeout);
    assertions.checkCount();
    if (assertions.hasAsserted) return;
    if (assertions.hasSimulated) return this.host.noteNoAssertion();
    // The test has probably forgotten to wait for a timer or a promise.
    await passTime(this.config.testTimeout, () => assertions.hasAsserted);
    if (assertions.hasAsserted) return;
    const rejection = await this.host.takeRejection();
    if (rejection) throw new AssertionFailed({ code: "threw", ...rejection });
  }

  private enter(scope: Scope): Promise<void> {
    const outcome = this.entered.get(scope) ?? this.setUp(scope.beforeAll, {}, scope.cleanups);
    this.entered.set(scope, outcome);
    return outcome;
  }

  /** A hook may return a function that cleans up after it. */
  private async setUp(hooks: readonly Step[], context: object, cleanups: Step[]): Promise<void> {
    for (const hook of hooks) {
      const result = await runStep(hook, context, this.config.hookTimeout);
      if (typeof result === "function") cleanups.push({ body: () => result() as unknown });
    }
  }
}

/** An interval never ends, so only a number of timers run. */
async function runLeftoverTimers(): Promise<void> {
  let timersLeft = 1_000;
  await passTime(0, () => timersLeft-- === 0);
}

async function runStep(step: Step, context: object, defaultTimeout: number): Promise<unknown> {
  const { body, row = [] } = step;
  const timeout = step.timeout ?? defaultTimeout;
  if (!step.argument) return settle(body(...row), timeout);
  if (step.argument === "context") return settle(body(...row, context), timeout);
  return runUntilDone((done) => body(...row, done), timeout);
}

async function runUntilDone(body: Step["body"], timeout: number): Promise<void> {
  let calls = 0;
  const finished = new Promise<void>((resolve, reject) => {
    const done = (error?: unknown): void => {
      calls++;
      if (error) reject(error);
      else resolve();
    };
    Promise.resolve(body(done)).catch(reject);
  });
  await settle(finished, timeout);
  if (calls === 1) return;
  throw new AssertionFailed({
    code: "assertion",
    message: {
      en: `The test's done callback was called ${calls} times. Does your code call back more than once?`,
      zh: `测试的 done 回调被调用了 ${calls} 次。你的代码是否重复调用了回调？`,
    },
  });
}
