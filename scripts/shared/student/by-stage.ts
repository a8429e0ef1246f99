import type { LabManifest } from "@/lib/contract/lab";
import type { Report, SourceFiles, TestReport } from "@/lib/contract/report";
import { stubBehind } from "@/lib/contract/stage-code";
import { findSuspectStage, isDone, stageName, stageResults, stagesOf } from "@/lib/contract/stages";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { message } from "./messages";

export interface StagedReport {
  readonly tests: readonly TestReport[];
  /** The id of the first real failure, or else of the first test whose code is unwritten. */
  readonly explain: string | undefined;
  /** For each stage that waits for earlier ones, a remark that names them. */
  readonly notes: ReadonlyMap<string, Text>;
}

/**
 * As on the page, a test of a later stage shows as failed only if the student's code is the cause.
 * @param asked the ids of the stages to judge, in the order of the work. The others are left out
 */
export function byStage(
  report: Report,
  lab: LabManifest,
  files: SourceFiles,
  asked: readonly string[],
): StagedReport {
  const results = stageResults(
    lab,
    files,
    asked.map((id) => ({ id, tests: report.tests.filter(({ group }) => group === id) })),
  );
  const { states } = stagesOf(
    results,
    results.filter(isDone).map(({ id }) => id),
  );
  const realFailureIds = new Set(results.flatMap(({ realFailures = [] }) => realFailures));
  const askedTests = report.tests.filter(({ group }) => asked.includes(group));
  const tests = askedTests.map((test): TestReport => {
    const state = states.get(test.group);
    const isAhead = state === "begun" && test.status === "failed" && !realFailureIds.has(test.id);
    return isAhead || state === "not-begun" ? { ...test, status: "not-run" } : test;
  });

  const failed = tests.filter(({ status }) => status === "failed");
  const suspect = findSuspectStage(lab, files, states);
  // A hidden test explains nothing, so a visible failure of its stage comes first.
  const isMute = (test: TestReport) =>
    test.hidden && failed.some(({ group, hidden }) => group === test.group && !hidden);
  const isReal = (test: TestReport) =>
    realFailureIds.has(test.id) || (test.group === suspect && !stubBehind(test) && !isMute(test));

  const notes = new Map<string, Text>();
  for (const { id, needs } of results) {
    const needed = lab.groups.filter((stage) => [...(needs?.values() ?? [])].includes(stage.id));
    const note = (locale: Locale) => {
      const names = needed.map(({ title }) => stageName(title[locale]));
      return message("needs", { stages: new Intl.ListFormat(locale).format(names) })[locale];
    };
    if (needed.length > 0) notes.set(id, { en: note("en"), zh: note("zh") });
  }
  return { tests, explain: (failed.find(isReal) ?? failed[0])?.id, notes };
}
