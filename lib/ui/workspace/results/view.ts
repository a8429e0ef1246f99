import type { TestTitle } from "@/lib/contract/lab";
import type { Report, Stop, TestReport } from "@/lib/contract/report";
import { listVisiblyPassedStages } from "@/lib/contract/report-stages";
import { findStop, isLimitStop, listTestStops } from "@/lib/contract/report-stops";
import {
  isUnstarted,
  type StagedLab,
  stubBehind,
  unwrittenStages,
} from "@/lib/contract/stage-code";
import {
  findSuspectStage,
  isDone,
  type StageResult,
  stageResults,
  type StageState,
  stagesOf,
  type Stages,
} from "@/lib/contract/stages";
import type { Text } from "@/lib/contract/text";
import type { FinishedRun } from "@/lib/contract/work";
import { inGoalOrder, isAsked } from "../asked-stages";

export interface TestView {
  readonly id: string;
  readonly title: Text;
  readonly hidden: boolean;
  /** `not-begun`: it fails because its stage is still to be written. */
  readonly status: TestReport["status"] | "not-begun";
  /** Id of the earlier stage that must be written before this test can pass. */
  readonly needs?: string;
  /** Absent where the run never came to this test, or where what came of it says nothing. */
  readonly result?: TestReport;
}

export interface GroupView {
  readonly id: string;
  readonly title: Text;
  readonly state: StageState;
  /** It was done before this run, and now a test of it fails. */
  readonly isBroken: boolean;
  /** It was done in an earlier version of the lab, and fails a test of this one. Such a stage is not `isBroken`. */
  readonly failsNewTests: boolean;
  /** It was done before this run, which ended too early to say anything against it. */
  readonly isKept: boolean;
  /** It is `not-begun` behind a failing stage, but its code may already be written. */
  readonly isWaiting?: boolean;
  /** The run is not about it, so its failures are not shown as such, and its tests are not counted. */
  readonly isOptional?: boolean;
  /** Ids of the earlier stages that must be written before its tests can pass. */
  readonly needs: readonly string[];
  readonly tests: readonly TestView[];
  readonly passed: number;
}

export interface ReportView {
  readonly groups: readonly GroupView[];
  /** A stage that this run finished, and the one to go on with. */
  readonly finished: Stages["finished"];
  /** Why tests did not run, unless only optional stages are affected. */
  readonly stop: Stop | undefined;
  /** The stop comes first, unless a test had found a mistake before a later one reached a limit. */
  readonly leadsWithStop: boolean;
  readonly passed: number;
  readonly total: number;
  /** The stage that the run is about: the one that it finished, or else the one that fails. Absent if all tests pass. */
  readonly current?: GroupView;
  /** The first real failure, or else the first test whose code is unwritten. */
  readonly firstFailure?: TestView;
  /** Hidden tests of the lab that this report says nothing about. */
  readonly elsewhere: number;
}

interface TitledLab extends StagedLab {
  readonly groups: readonly { readonly id: string; readonly title: Text }[];
  readonly tests: readonly TestTitle[];
  readonly askedStages?: readonly string[] | undefined;
  readonly lostStages?: readonly string[] | undefined;
}

export interface ShownRun extends FinishedRun {
  /** Set for a run of the server. Its verdict is about the student's goals alone. */
  readonly isGrade?: true;
  /** For a grade: the ids of the stages that its verdict is about. */
  readonly judged?: readonly string[];
  /** For a grade: the ids of the stages that have passed in any run. */
  readonly passedEarlier?: readonly string[];
}

/** The ids of the stages that have passed before, and whose code is there but fails a visible test. */
function listBrokenStages(lab: TitledLab, run: ShownRun): string[] {
  const unwritten = unwrittenStages(lab, run.files);
  const passing = listVisiblyPassedStages(run.report);
  return (run.passedEarlier ?? run.before).filter(
    (id) => !passing.includes(id) && !unwritten.includes(id),
  );
}

/**
 * The ids of the stages whose failures are the student's concern: those of their goals, or all once
 * they work on another. A grade is not about the goals that come after its own.
 */
function listConcerns(lab: TitledLab, { openStage, judged, before }: ShownRun): string[] {
  const ids = lab.groups.map(({ id }) => id);
  if (openStage !== undefined && !isAsked(lab, openStage)) return ids;

  const asked = ids.filter((id) => isAsked(lab, id));
  return asked.filter((id) => !judged || judged.includes(id) || before.includes(id));
}

/** A report with the lab's titles: every visible test has its place, also those that never ran. */
export function viewReport(lab: TitledLab, run: ShownRun): ReportView {
  const { report, files, outdated = [] } = run;
  const broken = listBrokenStages(lab, run);
  const concerns = [...listConcerns(lab, run), ...broken];
  const doneBefore = [...run.before, ...broken].filter((id) => concerns.includes(id));
  const stop = findStop(report, concerns);
  const stoppedTests = listTestStops(report).map(({ test }) => test);

  const results = new Map(report.tests.map((test) => [test.id, test]));
  const hasRun = (id: string) => (results.get(id)?.status ?? "not-run") !== "not-run";
  const listedTests = lab.tests.filter((test) => !test.hidden || hasRun(test.id));
  // Stages that nobody has asked for are judged as if they came last.
  const stages = inGoalOrder(lab.groups, lab)
    .map((group) => ({
      ...group,
      tests: listedTests
        .filter((test) => test.group === group.id)
        .map((test) => toTestView(test, results.get(test.id))),
    }))
    .filter((group) => group.tests.length > 0);

  const stageOutcomes = stageResults(
    lab,
    files,
    stages.map(({ id, tests }) => ({ id, tests: tests.map((test) => test.result) })),
  ).map((stage): StageResult => {
    if (broken.includes(stage.id))
      return { ...stage, realFailures: listMistakes(report, stage.id) };
    return concerns.includes(stage.id) || isDone(stage) ? stage : { id: stage.id, tests: [] };
  });
  const { states, finished } = stagesOf(
    stageOutcomes,
    doneBefore,
    (id) => !stop && (!concerns.includes(id) || isUnstarted(lab, files, id)),
  );

  // A mistake that ends the run early, or breaks earlier stages (a missing import does), does not take back the stage that the student had reached.
  const isSetBack = stop !== undefined || doneBefore.some((id) => states.get(id) === "at-work");
  const reachedStage =
    isSetBack &&
    stages.find(
      ({ id }) => concerns.includes(id) && !doneBefore.includes(id) && states.get(id) !== "done",
    );
  // Where the code did not even load, nothing speaks against the earlier stages.
  const hasNotRun = !lab.tests.some(({ id }) => hasRun(id)) && !stop?.test;

  const stateOf = (stage: (typeof stages)[number]): StageState => {
    const found = states.get(stage.id) ?? "not-begun";
    if (!concerns.includes(stage.id)) return found === "done" ? found : "not-begun";
    if (reachedStage && hasNotRun && found === "at-work" && stage !== reachedStage) return "begun";
    if (stage !== reachedStage) return found;
    return hasNotRun ? "at-work" : found === "not-begun" ? "begun" : found;
  };

  const unwritten = unwrittenStages(lab, files);
  const groups = stages.map((group, index): GroupView => {
    const state = stateOf(group);
    const tests =
      state === "not-begun"
        ? markNotBegun(group.tests)
        : state === "begun" && !doneBefore.includes(group.id)
          ? group.tests.map((test) => viewLaterStageTest(test, stageOutcomes[index]))
          : group.tests;

    const fails = tests.some(({ status }) => status === "failed");
    const failsDespitePass = fails && !lab.lostStages?.includes(group.id);
    const failsNewTests = failsDespitePass && outdated.includes(group.id);
    const isBroken = failsDespitePass && doneBefore.includes(group.id) && !failsNewTests;
    const isKept =
      stop !== undefined &&
      doneBefore.includes(group.id) &&
      !fails &&
      state !== "done" &&
      !tests.some(({ id }) => stoppedTests.includes(id));

    const needs = stages.flatMap(({ id }) => (tests.some((test) => test.needs === id) ? [id] : []));
    const passed = countPassed(tests);
    const mayBeWritten = stages.slice(0, index + 1).every(({ id }) => !unwritten.includes(id));
    const isOptional = !concerns.includes(group.id) && state !== "done";
    const isWaiting = state === "not-begun" && !finished && mayBeWritten && !isOptional;

    const flags = { isBroken, failsNewTests, isKept, isWaiting, isOptional };
    return { ...group, ...flags, state, needs, tests, passed };
  });

  const countedTests = groups.flatMap((group) => (group.isOptional ? [] : group.tests));
  const realFailureIds = new Set(stageOutcomes.flatMap(({ realFailures = [] }) => realFailures));
  const failures = countedTests.filter(({ status }) => status === "failed");
  // A student whose open stage has a mistake of its own may have skipped the earlier stages.
  const isWorkingAhead = stageOutcomes.some(
    ({ id, realFailures = [] }) => id === run.openStage && realFailures.length > 0,
  );
  const suspect = isWorkingAhead ? undefined : findSuspectStage(lab, files, states);
  // A failure in a stage that passed before is real too, unless its code is unwritten again.
  const isReal = ({ id, result }: TestView) =>
    realFailureIds.has(id) ||
    (result &&
      (doneBefore.includes(result.group) || result.group === suspect) &&
      !stubBehind(result));

  const firstFailure = finished ? undefined : (failures.find(isReal) ?? failures[0]);
  const current =
    groups.find(
      ({ id, tests }) => id === finished?.id || tests.some((test) => test === firstFailure),
    ) ?? groups.find(({ state }) => state === "at-work");

  const positionOf = (id: string | undefined): number =>
    lab.tests.findIndex((test) => test.id === id);
  const failsBeforeLimit =
    isLimitStop(stop) &&
    firstFailure !== undefined &&
    isReal(firstFailure) &&
    positionOf(firstFailure.id) < positionOf(stop?.test);

  return {
    groups: lab.groups.flatMap(({ id }) => groups.filter((group) => group.id === id)),
    finished,
    stop,
    leadsWithStop: stop !== undefined && !failsBeforeLimit,
    passed: countPassed(countedTests),
    total: countedTests.length,
    ...(current && { current }),
    ...(firstFailure && { firstFailure }),
    elsewhere: lab.tests.filter(
      (test) => !listedTests.includes(test) && concerns.includes(test.group),
    ).length,
  };
}

/** The ids of a stage's tests that fail for another reason than an unwritten function. */
function listMistakes({ tests }: Report, stage: string): string[] {
  const failed = tests.filter(({ group, status }) => group === stage && status === "failed");
  return failed.flatMap((test) => (stubBehind(test) ? [] : test.id));
}

function toTestView(test: TestTitle, result: TestReport | undefined): TestView {
  return {
    id: test.id,
    title: test.title,
    hidden: test.hidden,
    status: result?.status ?? "not-run",
    ...(result && { result }),
  };
}

/**
 * Marks every test as not begun. If some pass, the student may be working ahead in an earlier
 * stage's file, so the results are kept and the failures can still be opened.
 */
function markNotBegun(tests: readonly TestView[]): TestView[] {
  const somePass = countPassed(tests) > 0;
  return tests.map(({ result, ...test }) => ({
    ...test,
    status: "not-begun",
    ...(somePass && result && { result }),
  }));
}

/** A test of a later stage that the student has started. It counts as failed only if their code is the cause. */
function viewLaterStageTest(test: TestView, stage: StageResult | undefined): TestView {
  if (test.status !== "failed" || stage?.realFailures?.includes(test.id)) return test;
  const needs = stage?.needs?.get(test.id);
  return { ...test, status: "not-begun", ...(needs && { needs }) };
}

function countPassed(tests: readonly TestView[]): number {
  return tests.filter((test) => test.status === "passed").length;
}

/**
 * Ids of the tests that two reports of the same files judge differently. There should never be one. A test that one of them never
 * came to (in a browser: every hidden one) was not judged there.
 */
export function findDivergentTests(browserReport: Report, serverReport: Report): readonly string[] {
  if (
    browserReport.labVersion !== serverReport.labVersion ||
    browserReport.seed !== serverReport.seed
  )
    return [];
  const listJudgedTests = ({ tests }: Report) => tests.filter((test) => test.status !== "not-run");
  const serverStatuses = new Map(
    listJudgedTests(serverReport).map((test) => [test.id, test.status]),
  );
  return listJudgedTests(browserReport)
    .filter((test) => serverStatuses.has(test.id) && serverStatuses.get(test.id) !== test.status)
    .map((test) => test.id);
}

/** The tests that a run's progress counts: those of its current stage, or else all but the optional ones. */
export function countOf({
  current,
  passed,
  total,
}: ReportView): Pick<ReportView, "passed" | "total"> {
  return current ? { passed: current.passed, total: current.tests.length } : { passed, total };
}

/** The stages, with the first failure and its stage moved to the front. */
export function putFailureFirst({ groups, firstFailure }: ReportView): readonly GroupView[] {
  const failing = firstFailure && groups.find(({ tests }) => tests.includes(firstFailure));
  if (!failing) return groups;
  const tests = [...new Set([firstFailure, ...failing.tests])];
  return [{ ...failing, tests }, ...groups.filter((group) => group !== failing)];
}

/** Makes this test the view's first failure. */
export function featureFailure(view: ReportView, id: string | undefined): ReportView {
  const test = view.groups.flatMap(({ tests }) => tests).find((each) => each.id === id);
  return test ? { ...view, firstFailure: test } : view;
}
