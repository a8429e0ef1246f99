/** Prints an import's outline, what it skipped, and the summary of what readers will see. */
import path from "node:path";
import { chineseAdvice } from "@/lib/content/issues/advice-zh";
import { tailwindAdvice } from "@/lib/content/html/tailwind";
import type { Locale } from "@/lib/i18n/locales";
import type { ContentIssue } from "@/lib/content/issues/issue";
import type { Findings } from "./findings";
import type { Imported } from "./import-notes";
import { importMessages } from "./messages";
import { foldersUpTo, isWithin } from "./source/paths";
import { shortenList } from "../../shared/shorten-list";

/** A file's name or text must not send commands to the terminal. */
export const replaceControlCharacters = (text: string): string => text.replace(/\p{Cc}/gu, " ");

const nameOf = (root: string, file: string): string =>
  path.isAbsolute(file) ? path.relative(root, file) : file;

export function describeOutline(
  { tool, orderFrom, modules, root }: Imported,
  language: Locale,
): string {
  const messages = importMessages[language];
  const lines = [
    messages.tool(tool.title, tool.mark && nameOf(root, tool.mark)),
    orderFrom ? messages.orderFrom(nameOf(root, orderFrom)) : messages.orderFromFolders,
    "",
    ...modules.flatMap(({ title, lessons }) => [
      title,
      ...lessons.map(({ title: name, id, languages, isDraft }) => {
        const facts = [
          id,
          languages.length > 1 && languages.join(" + "),
          isDraft && messages.draft,
        ];
        return `  ${name}  (${facts.filter(Boolean).join(", ")})`;
      }),
    ]),
  ];
  return lines.map(replaceControlCharacters).join("\n");
}

interface Finding {
  /** The cause, with its remedy. */
  readonly heading: string;
  readonly place: string;
  readonly detail?: string | undefined;
  /** The file that has the finding, if the pages that use that file lose something. */
  readonly file?: string;
  /** Whether it is listed even if its heading has many findings. */
  readonly isSerious?: boolean;
  /** Whether its page has lost nothing by it. */
  readonly isAdvice?: boolean;
}

/**
 * @param root the notes' folder, from which files are named
 * @param limit the most lines under one heading. With a limit, a repeated finding is listed once, with its count
 */
export function listFindings(
  findings: Findings,
  root: string,
  language: Locale,
  limit?: number,
): string {
  const messages = importMessages[language];
  const placeOf = (file: string, detail?: string) =>
    [nameOf(root, file), detail].filter(Boolean).join("  ");

  const pagesWith = (group: readonly Finding[]) => {
    const files = new Set(group.map(({ file }) => file));
    return findings.pages.filter(({ file, imports }) =>
      [file, ...imports].some((each) => files.has(each)),
    );
  };

  const pagesFolder =
    foldersUpTo(root, path.dirname(findings.pages[0]?.file ?? root)).find((folder) =>
      findings.pages.every(({ file }) => isWithin(folder, file)),
    ) ?? root;

  const listPages = (pages: Findings["pages"]) => {
    const names = pages.map(({ file }) => nameOf(pagesFolder, file));
    return replaceControlCharacters(shortenList(names, limit, language).join(", "));
  };

  function describe(all: readonly Finding[], mostLines = limit): string[] {
    return [...Map.groupBy(all, ({ heading }) => heading)].map(([heading, group]) => {
      const lines = listPlaces(group, group[0]!.isSerious ? undefined : mostLines, language);
      const pages = pagesWith(group);
      if (pages.length === 0)
        return [messages.heading(heading, group.length), ...lines].join("\n  ");
      const isNamed = (file: string) => lines.some((line) => line.startsWith(nameOf(root, file)));
      if (!pages.every(({ file }) => isNamed(file))) lines.push(messages.pages(listPages(pages)));
      return [messages.pagesHeading(heading, pages.length), ...lines].join("\n  ");
    });
  }

  const skipped = findings.skipped.map(({ file, reason, detail }): Finding => ({
    heading: messages.skipped[reason],
    place: placeOf(file, detail),
    isSerious: reason === "invalid" || reason === "withdrawn",
  }));
  const omitted = findings.omitted.map(({ file, kind, detail }): Finding => ({
    heading: messages.omitted[kind],
    place: kind === "link" ? (detail ?? "") : placeOf(file, detail),
  }));
  const losses = listLosses(findings, root, language);
  const changed = new Set(pagesWith(losses.filter(({ isAdvice }) => !isAdvice)));
  const intact = findings.pages.filter((page) => !changed.has(page));
  const total = [
    messages.intact(intact.length, findings.pages.length),
    ...(intact.length > 0 && changed.size > 0 ? [listPages(intact)] : []),
  ];
  // Errors come last, where a terminal still shows them.
  const [errors, others] = [true, false].map((isError) =>
    losses.filter(({ isSerious = false }) => isSerious === isError),
  );
  const examples = limit && Math.ceil(limit / 2);
  const needsPorting = findings.pages.length > 0 && intact.length === 0;

  return [
    ...(needsPorting ? [messages.needsPorting] : []),
    ...describe(skipped),
    ...(findings.pages.length > 0 ? [total.join("\n  ")] : []),
    ...describe(others!, examples),
    ...(omitted.length > 0 ? [messages.wholeSite, ...describe(omitted, examples)] : []),
    ...describe(errors!),
  ].join("\n\n");
}

/** The reasons why a lesson differs from its page, or may differ. */
function listLosses(
  { pages, unconverted, issues }: Findings,
  root: string,
  language: Locale,
): Finding[] {
  const messages = importMessages[language];
  const at = (file: string, line: number) => ({ file, place: `${nameOf(root, file)}:${line}` });
  const unstyled = new Set(
    unconverted.filter(({ kind }) => kind === "style").map(({ file }) => file),
  );
  const isRepeated = ({ file, message }: ContentIssue) =>
    unstyled.has(file) && message.endsWith(tailwindAdvice);
  const ofIssues = issues
    .filter((issue) => !isRepeated(issue))
    .map((issue): Finding => ({
      ...at(issue.file, issue.line),
      heading: headingOf(issue, language),
      detail: issue.message,
      isSerious: issue.level === "error",
      isAdvice: issue.code === "translation-missing",
    }));
  const ofConversion = unconverted.map(({ file, line, kind, detail }): Finding => ({
    ...at(file, line),
    heading: messages.unconverted[kind],
    detail,
  }));
  const untried = pages
    .filter(({ missingPackages }) => missingPackages.length > 0)
    .map(({ file, missingPackages }): Finding => ({
      file,
      place: nameOf(root, file),
      heading: messages.untried,
      detail: missingPackages.join(" "),
    }));
  return [...untried, ...ofConversion, ...ofIssues];
}

const embedWarning = /readers get a link in place of|is replaced by a link/;

function headingOf({ level, code, message }: ContentIssue, language: Locale): string {
  const messages = importMessages[language];
  // A missing variable is a warning only if browsers have it.
  if (code === "component-failed" && level === "warning")
    return message.startsWith("ReferenceError") ? messages.browserOnly : messages.renderFailed;
  if (embedWarning.test(message)) return messages.embedLinked;
  if (message.endsWith(tailwindAdvice)) return messages.unconverted.style;
  const advice = language === "zh" ? `（${chineseAdvice[code].replace(/。$/, "")}）` : "";
  return `${messages[level]} ${code}${advice}`;
}

function listPlaces(
  all: readonly Finding[],
  limit: number | undefined,
  language: Locale,
): string[] {
  // A shortcode is the same problem whatever its arguments are.
  const repeats = Map.groupBy(all, ({ place, detail }) =>
    limit !== undefined && detail
      ? detail.replace(/(\{\{[<%]\s*[\w./-]+).*/, "$1")
      : `${place} ${detail}`,
  );
  const lines = [...repeats.values()].map((group) => {
    const { place, detail } = group[0]!;
    const times = group.length > 1 && importMessages[language].times(group.length);
    return replaceControlCharacters([place, detail, times].filter(Boolean).join("  "));
  });
  return shortenList(lines, limit, language);
}
