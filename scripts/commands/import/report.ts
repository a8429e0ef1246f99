/** Prints an import's outline, and lists what it skipped or could not convert, grouped by cause. */
import path from "node:path";
import { chineseAdvice } from "@/lib/content/check/advice-zh";
import type { Locale } from "@/lib/i18n/locales";
import type { Findings } from "./findings";
import type { Imported } from "./import-notes";
import { importMessages } from "./messages";
import { groupBy } from "./source/paths";

/** A file's name or text must not send commands to the terminal. */
export const printable = (text: string): string => text.replace(/\p{Cc}/gu, " ");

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
      ...lessons.map(
        (lesson) =>
          `  ${lesson.title}  (${[lesson.id, ...(lesson.languages.length > 1 ? [lesson.languages.join(" + ")] : [])].join(", ")})`,
      ),
    ]),
  ];
  return lines.map(printable).join("\n");
}

interface Finding {
  readonly heading: string;
  readonly place: string;
  readonly detail: string | undefined;
  /** Whether it is listed even if its heading has many findings. */
  readonly isSerious?: boolean;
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
  const skipped = findings.skipped.map(({ file, reason, detail }): Finding => ({
    heading: messages.skipped[reason],
    place: [nameOf(root, file), detail].filter(Boolean).join("  "),
    detail: undefined,
    isSerious: reason === "invalid" || reason === "withdrawn",
  }));
  const unconverted = findings.unconverted.map(({ file, line, kind, detail }): Finding => ({
    heading: messages.unconverted[kind],
    place: `${nameOf(root, file)}:${line}`,
    detail,
  }));
  // Errors come last, where a terminal still shows them.
  const issues = findings.issues
    .toSorted((a, b) => Number(a.level === "error") - Number(b.level === "error"))
    .map(({ level, code, file, line, message }): Finding => ({
      heading: `${messages[level]} ${code}${language === "zh" ? `（${chineseAdvice[code].replace(/。$/, "")}）` : ""}`,
      place: `${nameOf(root, file)}:${line}`,
      detail: message,
      isSerious: level === "error",
    }));

  const sections = [
    ...groupBy([...skipped, ...unconverted, ...issues], ({ heading }) => heading),
  ].map(([heading, all]) => {
    const isShortened = limit !== undefined && !all[0]!.isSerious;
    // A shortcode is the same problem whatever its arguments are.
    const repeats = groupBy(all, ({ place, detail }) =>
      isShortened && detail
        ? detail.replace(/(\{\{[<%]\s*[\w./-]+).*/, "$1")
        : `${place} ${detail}`,
    );
    const lines = [...repeats.values()].map((same) => {
      const { place, detail } = same[0]!;
      return printable(
        [place, detail, same.length > 1 && messages.times(same.length)].filter(Boolean).join("  "),
      );
    });
    const shown = isShortened ? lines.slice(0, limit) : lines;
    const rest = shown.length < lines.length ? [messages.more(lines.length - shown.length)] : [];
    return [messages.heading(heading, all.length), ...shown, ...rest].join("\n  ");
  });
  return sections.join("\n\n");
}
