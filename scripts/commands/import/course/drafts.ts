/** Decides which imported lessons are drafts. The import removes only a mark that it has set itself. */
import path from "node:path";
import { isMarkedAsDraft } from "@/lib/content/files/draft-mark";
import { readUtf8 } from "@/lib/files";
import { withImported } from "../mdx/linking";
import { isWithin, pathFrom } from "../source/paths";
import type { Converted } from "../text/convert";
import type { Copy } from "./copies";
import type { Course } from "./course";
import { withDraftLine, withoutDraftLine } from "./draft-line";
import { readRecord, writeInCourse, writeRecord, type RecordEntry } from "./record";

type Text = Pick<RecordEntry, "id" | "language">;

export interface DraftState extends Pick<RecordEntry, "doubt" | "isDraftedByImport"> {
  readonly isDraft: boolean;
  /** Whether the lesson had the mark before this import. */
  readonly wasDraft: boolean;
}

const isSameText = (a: Text, b: Text): boolean => a.id === b.id && a.language === b.language;

const findEntry = (course: Course, text: Text): RecordEntry | undefined =>
  course.entriesOf(text.id).find((entry) => isSameText(entry, text));

/**
 * Names the setting that may keep a note private, and the components that may have hidden its parts.
 * @param converted absent if the lesson keeps its text, which then has the same parts as before
 */
export function describeDoubt(
  course: Course,
  text: Text,
  { doubt: setting }: Copy["note"],
  converted: Converted | undefined,
): string | undefined {
  const included = withImported(converted?.needs ?? []).map(({ file }) => file);
  const tags = converted
    ? [converted, ...included].flatMap((each) => each?.doubtfulTags ?? [])
    : (findEntry(course, text)?.doubt?.match(/(?<=^|, )<[A-Za-z][\w.$]*>(?=, |$)/g) ?? []);
  const doubts = [...(setting === undefined ? [] : [setting]), ...new Set(tags.toSorted())];
  return doubts.length > 0 ? doubts.join(", ") : undefined;
}

function hasNewDoubt(earlier: string | undefined, present: string | undefined): boolean {
  const known = earlier?.split(", ") ?? [];
  return present !== undefined && present.split(", ").some((each) => !known.includes(each));
}

/**
 * @param doubt the settings or components that may keep the note private
 * @param publishesUnsure whether the author has said that such notes are public
 * @param keepsText whether the lesson keeps its text, instead of getting the note's
 */
export function planDraft(
  course: Course,
  text: Text,
  doubt: string | undefined,
  { publishesUnsure, keepsText }: { publishesUnsure: boolean; keepsText: boolean },
): DraftState {
  const earlier = findEntry(course, text);
  const present = course.textOf(text);
  const isMarked = isMarkedAsDraft(present.text);
  // The lesson may still have the private text that its note has lost, so only the author may publish it.
  const mayKeepPrivateText = keepsText && earlier?.doubt !== undefined && doubt === undefined;
  const isAuthorsMark = isMarked && (!earlier?.isDraftedByImport || mayKeepPrivateText);
  // An author who has removed the mark is not asked about the same setting again.
  const isSettled = present.file !== undefined && !isMarked && !hasNewDoubt(earlier?.doubt, doubt);
  const needsMark = doubt !== undefined && !publishesUnsure && !isSettled;
  return {
    isDraft: needsMark || isAuthorsMark,
    wasDraft: isMarked,
    doubt,
    isDraftedByImport: (needsMark && !isAuthorsMark) || undefined,
  };
}

/** Changes a text's mark, if it has the wrong one. */
export function writeDraftMark(course: Course, text: Text, isDraft: boolean): void {
  const { file } = course.textOf(text);
  const source = file && readUtf8(file);
  if (!file || source === undefined || isMarkedAsDraft(source) === isDraft) return;

  const changed = isDraft ? withDraftLine(source) : withoutDraftLine(source);
  writeInCourse(course.folder, pathFrom(course.folder, file), changed);
}

/**
 * Lists the texts whose notes this import should have brought, but which are gone or left out.
 * @param named the folder or file that is imported
 */
export function findWithdrawn(
  course: Course,
  copies: readonly Copy[],
  named: string,
): RecordEntry[] {
  const resolve = (name: string) => path.resolve(course.folder, name);
  const current = new Map(copies.map(({ id, language, note }) => [`${id} ${language}`, note.file]));
  const noteOf = ({ id, language }: Text) => current.get(`${id} ${language}`);

  // The folder may have had another place, which a note that is still in it shows.
  const formerPlaces = course.record.flatMap((entry) => {
    const { source, note } = entry;
    const file = noteOf(entry);
    const hasMoved =
      source && file && pathFrom(resolve(source), resolve(note)) === pathFrom(named, file);
    return hasMoved ? resolve(source) : [];
  });
  const places = [...new Set([named, ...formerPlaces])];

  return course.record.filter(
    (entry) =>
      !noteOf(entry) &&
      course.listed.has(entry.id) &&
      course.languages.includes(entry.language) &&
      places.some((place) => isWithin(place, resolve(entry.note))) &&
      course.textOf(entry).file !== undefined,
  );
}

/** Makes drafts of these texts, even of edited ones. */
export function withdraw(course: Course, withdrawn: readonly RecordEntry[]): void {
  const unmarked = withdrawn.filter((entry) => !isMarkedAsDraft(course.textOf(entry).text));
  if (unmarked.length === 0) return;

  for (const entry of unmarked) writeDraftMark(course, entry, true);
  const record = readRecord(course.folder).map((entry) =>
    unmarked.some((each) => isSameText(each, entry))
      ? { ...entry, isDraftedByImport: true as const }
      : entry,
  );
  writeRecord(course.folder, record);
}
