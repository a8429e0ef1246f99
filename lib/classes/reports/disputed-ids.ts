/**
 * An LMS or a registrar gives a row's scores to the student with its ID or address. So in an export,
 * an unconfirmed student's row has neither as it was typed, if another row has one of them.
 */
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/classes";
import { createPersonIndex, type Person } from "../basics/person";

interface Row {
  readonly student: Person & { readonly isUnconfirmed: boolean };
}

/** @param all the rows of the whole class, of which `rows` are exported */
function replaceDisputedIds<Exported extends Row>(
  all: readonly Row[],
  rows: readonly Exported[],
  replace: (id: string) => string,
): Exported[] {
  const { byEmail, byNumber } = createPersonIndex(all.map(({ student }) => student));
  return rows.map((row) => {
    const { student } = row;
    const isShared = byEmail(student).length > 1 || byNumber(student).length > 1;
    if (!student.isUnconfirmed || !isShared) return row;
    const ids = { email: replace(student.email), studentNumber: replace(student.studentNumber) };
    return { ...row, student: { ...student, ...ids } };
  });
}

/** For an LMS, which then asks who is meant. */
export function withoutDisputedIds<Exported extends Row>(
  all: readonly Row[],
  rows: readonly Exported[],
): Exported[] {
  return replaceDisputedIds(all, rows, () => "");
}

/** For people, who can still read what the student typed. */
export function markDisputedIds<Exported extends Row>(
  all: readonly Row[],
  rows: readonly Exported[],
  locale: Locale,
): Exported[] {
  const { unconfirmed } = messages[locale].people;
  return replaceDisputedIds(all, rows, (id) => id && `${unconfirmed}: ${id}`);
}
