import Papa from "papaparse";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/classes";
import type { Gradebook, GradebookRow } from "./gradebook";
import { toLocalTime } from "../assignments/time";

/** An apostrophe keeps a spreadsheet from running text as a formula. */
function inert(text: string): string {
  // Where Excel splits at semicolons, a cell can also start in the middle of ours.
  return text.replace(/\s+/g, " ").replace(/(^|;)(?=[ "]*[=+\-@＝＋－＠])/g, "$1'");
}

/** Excel drops leading zeros and rounds long numbers, unless a tab makes them text. */
const identifier = (text: string) => (/^(0\d+|\d{12,})$/.test(text) ? `${text}\t` : inert(text));

export function gradebookCsv(
  book: Gradebook,
  rows: readonly GradebookRow[],
  locale: Locale,
): string {
  const t = messages[locale];
  const { timeZone } = book.class;
  const header = [
    t.person.name,
    t.person.studentNumber,
    t.person.email,
    t.person.section,
    t.table.total,
    `${t.table.lastSeen} (${timeZone})`,
    ...book.assignments.flatMap(({ title, section, lab }) =>
      (lab ? [t.work.score, t.work.status, t.work.attempts, t.work.stages] : [t.work.status]).map(
        (fact) => `${title[locale]}${section && ` [${section}]`} (${fact})`,
      ),
    ),
  ];
  const lines = rows.map(({ student, results, total, lastSeen }) => [
    inert(student.name),
    identifier(student.studentNumber),
    inert(student.email),
    inert(student.section),
    total,
    lastSeen && toLocalTime(lastSeen, timeZone).replace("T", " "),
    ...results.flatMap((result, index) => {
      const status = result && t.status[result.status];
      return book.assignments[index]?.lab
        ? [result?.score, status, result?.attempts, result?.stagesPassed]
        : [status];
    }),
  ]);
  // Without a byte order mark, Excel reads UTF-8 as the system's own encoding.
  return `\ufeff${Papa.unparse([header.map(inert), ...lines])}\r\n`;
}
