/** Finds the lesson that each note became in an earlier import. An id belongs to a text, and not to a file's name. */
import { existsSync } from "node:fs";
import path from "node:path";
import { readBytes } from "@/lib/files";
import { readFrontMatter } from "../source/front-matter";
import { areRelatedTitles, isOnlyNumber, lettersOf, withoutOrderPrefix } from "../source/names";
import { isWithin, pathFrom } from "../source/paths";
import type { Repository } from "../source/repository";
import { textAt } from "../source/settings";
import type { Note } from "../text/note";
import type { Course } from "./course";
import { digestOf, type RecordEntry } from "./record";

export function matchEntries(
  notes: readonly Note[],
  { named, root }: Repository,
  course: Course,
): Map<Note, RecordEntry> {
  const matched = new Map<Note, RecordEntry>();
  const taken = new Set<RecordEntry>();

  const match = (note: Note, entry: RecordEntry | undefined) => {
    if (entry && !matched.has(note) && !taken.has(entry))
      matched.set(note, (taken.add(entry), entry));
  };

  const fileOf = (entry: RecordEntry) => path.resolve(course.folder, entry.note);
  const endsLike = (entry: RecordEntry, top: string, file: string) =>
    `/${entry.note}`.endsWith(`/${pathFrom(top, file)}`);
  const belongsToImport = (entry: RecordEntry) =>
    isWithin(named, fileOf(entry)) || !existsSync(fileOf(entry));
  // The notes' folder, or the course, may have been moved.
  const hasPathOf = (entry: RecordEntry, file: string) =>
    entry.note === pathFrom(course.folder, file) ||
    (!existsSync(fileOf(entry)) && endsLike(entry, path.dirname(root), file));

  const byDigest = Map.groupBy(course.record, ({ noteDigest }) => noteDigest);
  const hasLeft = (entry: RecordEntry) =>
    belongsToImport(entry) || digestOf(readBytes(fileOf(entry)) ?? "") !== entry.noteDigest;
  // First, unchanged notes are matched by their digest: those at the same path, then moved ones.
  const identityTests: ((entry: RecordEntry, note: Note) => boolean)[] = [
    (entry, { file }) => hasPathOf(entry, file),
    (entry, { file }) => hasLeft(entry) || endsLike(entry, root, file),
  ];
  for (const isSame of identityTests) {
    for (const note of notes) {
      match(
        note,
        byDigest.get(note.digest)?.find((entry) => !taken.has(entry) && isSame(entry, note)),
      );
    }
  }

  const ownEntries = course.record.filter((entry) => taken.has(entry) || belongsToImport(entry));
  const unmatchedEntries = ownEntries.filter((entry) => !taken.has(entry));
  const unmatchedNotes = notes.filter((note) => !matched.has(note));
  if (unmatchedEntries.length === 0 || unmatchedNotes.length === 0) return matched;

  // The remaining notes are matched by text, title and path. The pair with the best score goes
  // first.
  const texts = new Map(ownEntries.map((entry) => [entry, course.textOf(entry)]));
  const similarityOf = createSimilarity(
    new Map([...texts].map(([entry, { text }]) => [entry, readFrontMatter(text).body])),
    new Map(notes.map((note) => [note, note.body])),
  );

  const pairs = unmatchedEntries.flatMap((entry) => {
    const title = entry.title ?? titleIn(texts.get(entry)!.text);
    return unmatchedNotes.flatMap((note) => {
      const similarity = similarityOf(entry, note);
      const hasPath = hasPathOf(entry, note.file);
      const isNamed = title !== undefined && !isOnlyNumber(title);
      const hasTitle =
        isNamed &&
        lettersOf(withoutOrderPrefix(title)) === lettersOf(withoutOrderPrefix(note.title));
      const isInFolder = path.dirname(fileOf(entry)) === path.dirname(note.file);
      // A path alone proves nothing: `02.md` may now hold another topic.
      const isSame =
        similarity >= 0.5 ||
        (hasTitle && (hasPath || isInFolder || similarity >= 0.2)) ||
        (hasPath &&
          (title === undefined ||
            similarity >= 0.3 ||
            (isNamed && areRelatedTitles(title, note.title))));
      return isSame
        ? { entry, note, score: 4 * similarity + Number(hasTitle) + Number(hasPath) / 2 }
        : [];
    });
  });

  for (const { note, entry } of pairs.sort((a, b) => b.score - a.score)) match(note, entry);
  return matched;
}

/** Records from 1.0 have no titles, but their lessons do. */
function titleIn(text: string): string | undefined {
  const { fields, body } = readFrontMatter(text);
  return textAt(fields, "title") ?? /^#+ +(.+)/m.exec(body)?.[1];
}

/**
 * Compares old texts with new ones, from 0 to 1, by their runs of three words. A run that several
 * old or several new texts have, such as a template's sentence, tells nothing.
 */
function createSimilarity<Old, New>(
  before: ReadonlyMap<Old, string>,
  after: ReadonlyMap<New, string>,
) {
  const oldOwners = ownersOfRuns(before);
  const newOwners = ownersOfRuns(after);
  const sizes = new Map<Old | New, number>();
  const shared = new Map<Old, Map<New, number>>();
  const count = <Key>(counts: Map<Key, number>, key: Key) =>
    counts.set(key, (counts.get(key) ?? 0) + 1);
  for (const run of new Set([...oldOwners.keys(), ...newOwners.keys()])) {
    const old = oldOwners.get(run);
    const current = newOwners.get(run);
    if (old === null || current === null) continue;
    for (const owner of [old, current]) if (owner !== undefined) count(sizes, owner);
    if (old !== undefined && current !== undefined)
      shared.set(old, count(shared.get(old) ?? new Map<New, number>(), current));
  }
  return (old: Old, current: New): number => {
    const runs = shared.get(old)?.get(current) ?? 0;
    return runs && (runs / sizes.get(old)! + runs / sizes.get(current)!) / 2;
  };
}

/** The text that has each run, or null if several have it. The import rewrites links' targets, so they don't count. */
function ownersOfRuns<Owner>(texts: ReadonlyMap<Owner, string>): Map<string, Owner | null> {
  const owners = new Map<string, Owner | null>();
  for (const [owner, text] of texts) {
    // A word is one Chinese character, a run of other letters, or a number.
    const words =
      text
        .replace(/\]\([^)\n]*\)/g, " ")
        .toLowerCase()
        .match(/\p{Script=Han}|[^\p{Script=Han}\P{L}]+|\d+/gu) ?? [];
    for (const run of new Set(
      words.slice(2).map((word, at) => `${words[at]} ${words[at + 1]} ${word}`),
    ))
      owners.set(run, owners.has(run) ? null : owner);
  }
  return owners;
}
