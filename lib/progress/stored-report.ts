/** A stored report is signed, so no migration can convert it. Its earlier forms are converted here. */
import type { MissingAwait } from "@/lib/contract/missing-await";
import type { Failure, Report } from "@/lib/contract/report";
import { createJsonReader } from "@/lib/db/json-column";

const parseReport = createJsonReader<Report>("Grade.report");

const awaitQuestion = /^Is an `await` missing at (.+?):(\d+)\? (.*)/gm;

export function readReport(json: string): Report {
  const report = parseReport(json);
  if (!json.includes("`await` missing at")) return report;

  const tests = report.tests.map((test) =>
    test.failure ? { ...test, failure: separateMissingAwaits(test.failure) } : test,
  );
  return { ...report, tests };
}

/** Release 1.2 began a failure's message with a line for each missing `await`. */
function separateMissingAwaits(failure: Failure): Failure {
  const { message, ...others } = failure;
  const questions = [...(message?.en.matchAll(awaitQuestion) ?? [])];
  if (!message || questions.length === 0) return failure;

  const missingAwaits = questions.map(([, file = "", line, reason = ""]): MissingAwait => ({
    at: { file, line: Number(line), column: 1 },
    mistake: reason.includes("callback") ? "callback" : reason.includes("`try`") ? "try" : "call",
  }));
  const dropQuestions = (text: string) => text.split("\n").slice(questions.length).join("\n");
  const en = dropQuestions(message.en);
  return {
    ...others,
    missingAwaits,
    ...(en && { message: { en, zh: dropQuestions(message.zh) } }),
  };
}
