/**
 * A class's history is the log of the changes made to it. This file defines and stores its entries.
 */
import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import { createJsonReader } from "@/lib/db/json-column";
import type { Queryable } from "@/lib/db";
import { insertEach } from "@/lib/db/insert-each";
import { newId } from "@/lib/db/sql";
import { visibleText } from "@/lib/i18n/names";
import type { en } from "@/lib/i18n/messages/class-history";
import * as messages from "@/lib/i18n/messages/course-changes";
import { Problem } from "@/lib/i18n/problem";
import type { Assignment } from "../model/assignments";

export type ChangeKind = keyof typeof en.kinds;
export type Field = keyof typeof en.fields;

/** The work that an entry concerns, and the values that it changed. */
export interface Detail {
  readonly titles: readonly Text[];
  readonly values: readonly {
    field: Field;
    before?: string | undefined;
    after: string;
    /** The text to show if `after` is an id. */
    label?: Text;
    /** Set if the entry is about several sections, and they did not all get this change. */
    section?: string;
    /** Set if the entry is about several pieces of work: the one that got this change. */
    subject?: Text;
  }[];
}

export const readDetail = createJsonReader<Partial<Detail>>("ClassChange.detail");

export interface NewEntry extends Partial<Detail> {
  /** Set if another row has to refer to the entry. */
  readonly id?: string;
  readonly kind: ChangeKind;
  readonly reason?: string;
  readonly memberId?: string;
  /** If the change has deleted a member from the roster, the id of that member's account. */
  readonly removedId?: string | null;
}

/**
 * Where a change was made, and by whom. `viewer` is missing if a connected learning management
 * system made it, and not a person.
 */
export interface Origin {
  readonly classId: string;
  readonly viewer?: { readonly id: string };
}

export const newestFirst = [{ createdAt: "desc" as const }, { id: "desc" as const }];

export const nameAssignment = ({ title, section }: Assignment): Text => ({
  en: messages.en.named(title.en, section),
  zh: messages.zh.named(title.zh, section),
});

export function checkReason(reason: string): void {
  if (reason.length > 500) throw new Problem("reason-invalid");
}

function toRow({ classId, viewer }: Origin, entry: NewEntry) {
  const { id = newId(), kind, reason = "", memberId, removedId, titles, values } = entry;
  const detail = JSON.stringify({ titles, values });
  const origin = { classId, authorId: viewer?.id, createdAt: new Date() };
  return { id, kind, reason, memberId, removedId, detail, ...origin };
}

/** Returns the entry's id. */
export async function addEntry(db: Queryable, origin: Origin, entry: NewEntry): Promise<string> {
  const { id } = await db.classChange.create({ data: toRow(origin, entry) });
  return id;
}

export async function addEntries(
  db: Queryable,
  origin: Origin,
  entries: readonly NewEntry[],
): Promise<void> {
  const rows = entries.map((entry) => toRow(origin, entry));
  await insertEach(db, "ClassChange", rows);
}

export const reasonSchema = z.object({ reason: z.string().overwrite(visibleText).default("") });
