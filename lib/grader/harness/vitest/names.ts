/** The names that a test file may use. The build refuses others. */

export const frameworkModules: readonly string[] = ["vitest", "@jest/globals"];

/** These are globals, and also the exports of those modules. */
export const frameworkNames: readonly string[] = [
  ...["describe", "suite", "xdescribe", "it", "test", "xit", "xtest"],
  ...["beforeAll", "beforeEach", "afterEach", "afterAll", "expect", "assert", "vi", "jest"],
];

export const viMethods = [
  ...(["fn", "spyOn", "mocked", "isMockFunction", "waitFor", "setConfig", "setTimeout"] as const),
  ...(["clearAllMocks", "resetAllMocks", "restoreAllMocks"] as const),
  ...(["useFakeTimers", "useRealTimers", "isFakeTimers", "getTimerCount"] as const),
  ...(["setSystemTime", "getRealSystemTime", "clearAllTimers"] as const),
  ...(["advanceTimersByTime", "advanceTimersByTimeAsync"] as const),
  ...(["advanceTimersToNextTimer", "advanceTimersToNextTimerAsync"] as const),
  ...(["runAllTimers", "runAllTimersAsync"] as const),
  ...(["runOnlyPendingTimers", "runOnlyPendingTimersAsync"] as const),
];

export const simulateModule = "@reconcile/vitest";

/** The modules of Reconcile that tests may import. */
export const platformModule =
  /^@reconcile\/(api|vitest)$|^@\/(lib\/(sim|contract\/text|grader\/harness\/api)$|labs\/world\/)/;

/** The modules of Node that tests and student code may import. */
export const assertModule = /^(node:)?assert(\/strict)?$/;

/** The build recognizes this failure in the reference's report by its message. */
export const accidentMessage = {
  en: "A callback of the test ended with an error. That fails the test even if your code catches it. Does your code pass the right arguments?",
  zh: "测试里的回调函数抛出了异常。即使你的代码捕获了它，测试也不会通过。传给回调的参数对吗？",
};
