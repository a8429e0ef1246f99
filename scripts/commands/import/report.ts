/** Lists what an import skipped or could not convert, grouped by cause. */
import path from "node:path";
import { chineseAdvice } from "@/lib/content/check/advice-zh";
import type { Locale } from "@/lib/i18n/locales";
import type { Findings } from "./findings";
import { importMessages } from "./messages";

/**
 * @param root the notes' folder, from which files are named
 * @param limit the most lines under one heading. Errors are always listed in full.
 */
export function listFindings(
  findings: Findings,
  root: string,
  language: Locale,
  limit = Infinity,
): string {
  const say = importMessages[language];
  const nameOf = (file: string) => (path.isAbsolute(file) ? path.relative(root, file) : file);
  const groups = new Map<string, string[]>();
  const unlimited = new Set<string>();
  function add(heading: string, ...parts: (string | undefined)[]): void {
    const lines = groups.get(heading) ?? [];
    // A file's name or text must not send commands to the terminal.
    lines.push(
      parts
        .filter(Boolean)
        .join("  ")
        .replace(/\p{Cc}/gu, " "),
    );
    groups.set(heading, lines);
  }

  for (const { file, reason, detail } of findings.skipped)
    add(say.skipped[reason], nameOf(file), detail);
  for (const { file, line, kind, detail } of findings.unconverted)
    add(say.unconverted[kind], `${nameOf(file)}:${line}`, detail);
  const messages = new Map<string, number>();
  for (const { message } of findings.issues)
    messages.set(message, (messages.get(message) ?? 0) + 1);
  // Errors come last, where a terminal still shows them.
  for (const level of ["warning", "error"] as const)
    for (const { code, file, line, message } of findings.issues.filter(
      (each) => each.level === level,
    )) {
      const isRepeated = messages.get(message)! > 2;
      const advice = language === "zh" ? `（${chineseAdvice[code].replace(/。$/, "")}）` : "";
      const heading = `${say[level]} ${code}${advice}${isRepeated ? `: ${message}` : ""}`;
      add(heading, `${nameOf(file)}:${line}`, isRepeated ? undefined : message);
      if (level === "error") unlimited.add(heading);
    }

  const sections = [...groups].map(([heading, all]) => {
    const lines = [...new Set(all)];
    const shown = unlimited.has(heading) ? lines : lines.slice(0, limit);
    const rest = shown.length < lines.length ? [say.more(lines.length - shown.length)] : [];
    return [heading + (language === "zh" ? "：" : ":"), ...shown, ...rest].join("\n  ");
  });
  return sections.join("\n\n");
}
