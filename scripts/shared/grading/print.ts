import { stripVTControlCharacters, styleText } from "node:util";
import { fill } from "@/lib/i18n/fill";
import { printAlike, withoutEscapedQuotes } from "@/lib/contract/printed-values";
import { foldedLineDiff } from "@/lib/ui/workspace/results/line-diff";
import { thrownBesideMessage } from "@/lib/contract/causes";
import { formatLanguageHint, type LanguageHint } from "@/lib/contract/language-hint";
import type { LabManifest } from "@/lib/contract/lab";
import { describeMissingAwait } from "@/lib/contract/missing-await";
import { scoreOf, testOf } from "@/lib/contract/open-problem";
import type { Failure, Position, Report, Stop, TestReport } from "@/lib/contract/report";
import { isCourseChange } from "@/lib/contract/report-stops";
import { formatScore, type ScoreRow } from "@/lib/contract/score";
import type { Text } from "@/lib/contract/text";
import { thrownMessage } from "@/lib/i18n/lab-message";
import * as languageHintWords from "@/lib/i18n/messages/language-hints";
import * as scoreWords from "@/lib/i18n/messages/score";
import type { Words } from "./messages";
import { tellRun } from "./tell-run";

export interface PrintOptions {
  readonly words: Words;
  readonly lang: keyof Text;
  readonly color: boolean;
  /** The id of the failed test to show in full. Default: the first one. */
  readonly explain?: string | undefined;
  /** Sentences about the lines of that test's source. */
  readonly testLines?: readonly Text[] | undefined;
  /** Puts the failure first, and lists only the tests of its stage. */
  readonly leadsWithFailure?: boolean;
  /** Remarks to print after the titles of stages, by stage id. */
  readonly notes?: ReadonlyMap<string, Text>;
  /** The last line. Default: the verdict on the whole lab. */
  readonly closing?: { readonly text: string; readonly style: Style } | undefined;
}

export const exitCodes = { passed: 0, failed: 1, error: 2 } as const;

type Style = "green" | "red" | "dim" | "bold";

/** The report for a terminal: tests by stage, and one failure in full. Ends without a line feed. */
export function printReport(
  report: Report,
  lab: Pick<LabManifest, "title" | "groups" | "tests" | "openProblem" | "messages">,
  options: PrintOptions,
): string {
  const { words, lang } = options;
  const paint = createPainter(options.color);
  const failed = report.tests.find(
    ({ id, status }) => status === "failed" && id === (options.explain ?? id),
  );
  const causes = [
    ...(report.stop ? [...printStop(report.stop, lab, options, paint), ""] : []),
    ...(failed ? [...printFailure(failed, lab, options, paint, options.testLines), ""] : []),
  ];

  const isBrief = options.leadsWithFailure && causes.length > 0;
  const stages = printStages(report, lab, options, paint, (id) => !isBrief || id === failed?.group);
  const lines = [paint("bold", lab.title[lang]), ""];
  lines.push(...(isBrief ? [...causes, ...stages] : [...stages, ...causes]));
  lines.push(...printOpenProblem(report, lab, options, paint));
  const passed = report.tests.filter((test) => test.status === "passed").length;
  if (report.tests.length > 0) {
    lines.push(
      `${fill(words.count, { passed, total: report.tests.length })} · ${fill(words.seed, { seed: report.seed })}`,
    );
  }
  const { text, style } = options.closing ?? {
    text: words.verdict[report.verdict],
    style: report.verdict === "passed" ? "green" : "red",
  };
  // The usual last line would blame the site.
  if (!isCourseChange(report.stop)) lines.push(paint(style, text));
  return lines.join("\n").trimEnd();
}

/** @param isOpen whether a stage's tests are listed. Any other stage is one line. */
function printStages(
  report: Report,
  lab: Pick<LabManifest, "groups" | "tests">,
  { words, lang, notes }: PrintOptions,
  paint: Painter,
  isOpen: (stage: string) => boolean,
): string[] {
  const statuses = new Map(report.tests.map(({ id, status }) => [id, status]));
  const lines = lab.groups.flatMap((group) => {
    const tests = lab.tests.filter((test) => test.group === group.id && statuses.has(test.id));
    if (tests.length === 0) return [];

    const note = notes?.get(group.id)?.[lang];
    const heading = group.title[lang] + (note ? paint("dim", ` (${note})`) : "");
    const worst = (["failed", "not-run", "passed"] as const).find((status) =>
      tests.some(({ id }) => statuses.get(id) === status),
    );
    if (!isOpen(group.id)) return [`${statusSymbol(worst, paint)} ${heading}`];

    const rows = tests.map(({ id, title, hidden }) => {
      const mark = hidden ? paint("dim", ` (${words.hiddenTest})`) : "";
      return `  ${statusSymbol(statuses.get(id), paint)} ${title[lang]}${mark}`;
    });
    return [heading, ...rows, ""];
  });
  return lines.at(-1) ? [...lines, ""] : lines;
}

/** The score with its baselines, or the reason why there is none. */
function printOpenProblem(
  report: Report,
  { openProblem, messages }: Pick<LabManifest, "openProblem" | "messages">,
  options: PrintOptions,
  paint: Painter,
): string[] {
  if (!report.openProblem || !openProblem) return [];
  const { words, lang } = options;
  const { seed, stop, test } = report.openProblem;
  const lab = { tests: [testOf(openProblem)], messages };
  const score = scoreOf(report);
  const row = (name: string, { total, parts }: ScoreRow): string => {
    const measured = parts.map((part, i) => `${score?.measures[i]?.[lang]} ${formatScore(part)}`);
    return `  ${formatScore(total).padStart(5)}  ${name} ${paint("dim", `(${measured.join(", ")})`)}`;
  };
  return [
    `${openProblem.title[lang]} · ${fill(words.seed, { seed })}`,
    ...(stop ? printStop(stop, lab, options, paint) : []),
    ...(test?.failure ? printFailure(test, lab, options, paint) : []),
    ...(score ? [row(scoreWords[lang].own, score.own)] : []),
    ...(score?.baselines ?? []).map((baseline) => row(baseline.name[lang], baseline)),
    "",
  ];
}

function printStop(
  stop: Stop,
  lab: Pick<LabManifest, "tests">,
  { words, lang }: PrintOptions,
  paint: Painter,
): string[] {
  const { title, help } = words.stop[stop.code];
  const test = lab.tests.find((candidate) => candidate.id === stop.test);
  return [
    paint("red", `✗ ${title}`) + (test ? ` (${test.title[lang]})` : ""),
    ...printPosition(stop.at, words),
    ...indent(stop.explanation?.[lang] ?? stop.message ?? ""),
    ...printLanguageHints(stop.habits, lang, words),
    ...indent(help).map((line) => paint("dim", line)),
  ];
}

function printFailure(
  test: TestReport,
  lab: Pick<LabManifest, "tests" | "messages">,
  { words, lang }: PrintOptions,
  paint: Painter,
  testLines: readonly Text[] = [],
): string[] {
  const failure: Failure = test.failure ?? { code: "threw" };
  const { title, help } = words.failure[failure.code];
  const name = lab.tests.find(({ id }) => id === test.id)?.title[lang] ?? test.id;
  return [
    paint("red", `✗ ${name}`),
    ...indent(failure.message?.[lang] ?? title),
    ...indent(thrownMessage(thrownBesideMessage(failure) ?? "", lang, lab.messages)),
    ...printPosition(failure.at, words),
    ...printValues(failure, words, paint),
    ...(failure.missingAwaits ?? []).flatMap((each) => indent(describeMissingAwait(each)[lang])),
    ...printLanguageHints(failure.habits, lang, words),
    ...(failure.message ? [] : indent(help).map((line) => paint("dim", line))),
    ...testLines.flatMap((line) => indent(line[lang])),
    ...tellRun(test, lang, words).flatMap((line) => indent(line)),
    ...(test.logs.length > 0
      ? [`  ${words.console}`, ...test.logs.flatMap((line) => indent(line.text, "  │ "))]
      : []),
  ];
}

/**
 * Prints the hints about habits from other languages. The hint that explains the failure is already
 * its message, and is repeated only if the error was thrown at another line.
 */
function printLanguageHints(
  hints: readonly LanguageHint[] = [],
  lang: keyof Text,
  words: Words,
): string[] {
  const rest = hints.filter(({ isCause, thrownAtLine }) => !isCause || thrownAtLine !== undefined);
  if (rest.length === 0) return [];
  return [
    `  ${languageHintWords[lang][rest.length < hints.length ? "also" : "maybe"]}`,
    ...rest.flatMap((hint) => [
      ...printPosition(hint.at, words),
      ...indent(formatLanguageHint(hint)[lang], "    "),
    ]),
  ];
}

function printValues({ expected, actual }: Failure, words: Words, paint: Painter): string[] {
  if (actual === undefined) return indent(expected ? `${words.expected} ${expected}` : "");
  // A test that reports a broken rule shows only what it saw.
  if (expected === undefined) return indent(withoutEscapedQuotes(actual), "    ");

  const alike = printAlike({ expected: sanitize(expected), actual: sanitize(actual) });
  return [
    `  ${paint("green", `- ${words.expected}`)}  ${paint("red", `+ ${words.actual}`)}`,
    ...foldedLineDiff(alike.expected, alike.actual).map((row) => {
      if (row.kind === "fold") return paint("dim", "    ⋮");
      const text = withoutEscapedQuotes(row.text);
      if (row.kind === "same") return `    ${text}`;
      return `  ${row.kind === "expected" ? paint("green", `- ${text}`) : paint("red", `+ ${text}`)}`;
    }),
  ];
}

function printPosition(at: Position | undefined, words: Words): string[] {
  return at
    ? [`  ${fill(words.at, { file: sanitize(at.file), line: at.line, column: at.column })}`]
    : [];
}

function statusSymbol(status: TestReport["status"] | undefined, paint: Painter): string {
  if (status === "passed") return paint("green", "✓");
  return status === "failed" ? paint("red", "✗") : paint("dim", "·");
}

function indent(text: string, by = "  "): string[] {
  return text === ""
    ? []
    : sanitize(text)
        .split("\n")
        .map((line) => by + line);
}

/**
 * Removes escape sequences, and replaces control and bidirectional characters. Student code could
 * use them to mislead the reader.
 */
function sanitize(text: string): string {
  return stripVTControlCharacters(text).replace(/(?![\n\t])[\p{Cc}\p{Bidi_Control}]/gu, "�");
}

type Painter = (style: Style, text: string) => string;

function createPainter(color: boolean): Painter {
  return color
    ? (style, text) => styleText(style, text, { validateStream: false })
    : (_, text) => text;
}
