import type { TestTitle } from "@/lib/contract/lab";
import { describeMissingAwait } from "@/lib/contract/missing-await";
import type { Failure, SourceFiles, TestReport } from "@/lib/contract/report";
import { scratchFile } from "@/lib/contract/scratch-test";
import { listStageFiles } from "@/lib/contract/stage-code";
import type { Locale } from "@/lib/i18n/locales";
import * as grading from "@/lib/i18n/messages/grading";
import * as tutor from "@/lib/i18n/messages/tutor";
import { listNamedPlaces } from "../results/marks";
import type { WorkspaceLab } from "../types";

interface Subject {
  readonly test: TestTitle;
  readonly result: TestReport;
  /** The code that ran. */
  readonly files: SourceFiles;
  /** By the stage's id. */
  readonly tasks: Readonly<Record<string, string>>;
}

type Lab = Pick<WorkspaceLab, "title" | "files" | "groups" | "starter">;

/** A failure as Markdown for a tutor. It holds only the student's own code, and what their page shows. */
export function writeQuestion(
  lab: Lab,
  { test, result: { failure }, files, tasks }: Subject,
  locale: Locale,
): string {
  const words = tutor.question[locale];
  const named = failure ? listNamedPlaces(failure).map(({ file }) => file) : [];
  const own = lab.files.flatMap(({ path, readonly }) => (readonly ? [] : path));
  const wanted = new Set([...listStageFiles(lab, test.group), ...named]);
  const paths = [...own.filter((path) => wanted.has(path)), scratchFile].filter(
    (path) => path in files,
  );
  return [
    words.instructions(lab.title[locale]),
    `# ${words.task}`,
    tasks[test.group] ?? "",
    `# ${words.code}`,
    ...paths.flatMap((path) => [`\`${path}\``, fence(files[path] ?? "", "ts")]),
    `# ${words.failure}`,
    test.title[locale],
    ...(failure ? describeFailure(failure, locale) : []),
  ].join("\n\n");
}

function describeFailure(failure: Failure, locale: Locale): string[] {
  const words = grading[locale];
  const { code, message, thrown, expected, actual, at, missingAwaits = [] } = failure;
  const labeled = [
    [tutor.question[locale].thrown, thrown],
    [words.expected, expected],
    [words.actual, actual],
  ] as const;
  return [
    message?.[locale] ?? words.failure[code].title,
    ...(at ? [`\`${at.file}:${at.line}\``] : []),
    ...labeled.flatMap(([label, text]) => (text === undefined ? [] : [label, fence(text)])),
    ...missingAwaits.map((missing) => describeMissingAwait(missing)[locale]),
  ];
}

/** The fence is longer than any run of backticks in the text. */
function fence(text: string, language = ""): string {
  const longest = Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length));
  const marks = "`".repeat(longest + 1);
  return `${marks}${language}\n${text.trimEnd()}\n${marks}`;
}
