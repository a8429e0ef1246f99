import type { EarlyResult } from "@/lib/contract/debugging";
import type { LabFile } from "@/lib/contract/lab";
import { stubBehind } from "@/lib/contract/stage-code";
import type { GroupView, ReportView, TestView } from "./view";

/**
 * The stage whose result the student is waiting for: the one with the failure that is open, or else
 * the first unfinished one. In a finished lab, it is the stage of the open file.
 */
export function stageToRunFirst(
  last: Pick<ReportView, "firstFailure"> | undefined,
  unfinished: string | undefined,
  openFile: Pick<LabFile, "stage"> | undefined,
): string | undefined {
  return last?.firstFailure?.result?.group ?? unfinished ?? openFile?.stage;
}

/**
 * A stage of the previous report, with the early results in place of its own. They can show that a
 * finished stage fails now, but they never make a stage `done`.
 *
 * @returns the stage, and the id of the failure to open
 */
export function withEarlyResult(
  group: GroupView,
  early: Pick<EarlyResult, "tests">,
): { readonly group: GroupView; readonly openId: string | undefined } {
  const isAhead = group.state === "begun";
  const tests = group.tests.map(({ id, title, hidden }): TestView => {
    const result = early.tests.find((test) => test.id === id);
    if (!result) return { id, title, hidden, status: "not-run" };
    // As in a whole report, unwritten code in a later stage is not a failure.
    const isUnwritten = isAhead && result.status === "failed" && stubBehind(result) !== undefined;
    return { id, title, hidden, result, status: isUnwritten ? "not-begun" : result.status };
  });
  const failures = tests.filter(({ status }) => status === "failed");
  const passed = tests.filter(({ status }) => status === "passed").length;
  const allPass = passed === tests.length;
  const keepsState = isAhead || (group.state === "done" && allPass);
  return {
    group: {
      ...group,
      tests,
      passed,
      state: keepsState ? group.state : "at-work",
      isKept: group.isKept && allPass,
      isBroken: group.isBroken && !allPass,
      failsNewTests: group.failsNewTests && !allPass,
      needs: allPass ? [] : group.needs,
    },
    openId: (failures.find(({ result }) => result && !stubBehind(result)) ?? failures[0])?.id,
  };
}
