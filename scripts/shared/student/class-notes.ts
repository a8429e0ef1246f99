/** The notes that a class's staff have written on an assignment, or on the test that has failed. */
import { listAssignmentNotes, listNotesOn, type ShownNote } from "@/lib/contract/class-help";
import type { Report } from "@/lib/contract/report";
import * as words from "@/lib/i18n/messages/class-help-labels";
import { ask, savedLogin } from "./site";
import type { Terminal } from "./terminal";

/** The tests work offline, so they wait only briefly for the site. */
const patienceMs = 1_500;

/** There are none for a guest, or while the site cannot be reached. It never rejects. */
export async function fetchClassNotes(lab: string): Promise<readonly ShownNote[]> {
  const account = savedLogin();
  if (!account) return [];
  const route = `/api/notes/${encodeURIComponent(lab)}`;
  return ask<{ notes?: ShownNote[] }>(account, route, { patienceMs }).then(
    ({ notes = [] }) => notes,
    () => [],
  );
}

/** @param failed the id of the test whose failure was printed */
export async function sayClassNotes(
  terminal: Terminal,
  fetching: Promise<readonly ShownNote[]>,
  report: Report,
  failed: string | undefined,
): Promise<void> {
  const notes = await fetching;
  const result = report.tests.find(({ id }) => id === failed);
  for (const { text } of [
    ...listAssignmentNotes(notes),
    ...(result ? listNotesOn(notes, result) : []),
  ])
    terminal.say({ en: `\n${words.en.note}\n${text}\n`, zh: `\n${words.zh.note}\n${text}\n` });
}
