import { hash } from "node:crypto";
import { builtInLabs, builtInLessons } from "../schema/built-in";

/** Whether a file, by its path from the project's root, must follow the strict rules. */
export type IsStrict = (file: string) => boolean;

/** The drafts that a copy for publishing leaves out, by id. */
export interface LeftOutDrafts {
  readonly lessons: readonly string[];
  /** The drafts' folders, as paths from the project's root. */
  readonly folders: readonly string[];
  readonly labs: readonly string[];
  readonly missions: readonly string[];
  readonly figures: readonly string[];
  readonly terms: readonly string[];
}

/** Ids that texts may refer to. */
export interface KnownIds {
  readonly lessons: ReadonlySet<string>;
  readonly labs: ReadonlySet<string>;
  readonly missions: ReadonlySet<string>;
  readonly terms: ReadonlySet<string>;
  readonly figures: ReadonlySet<string>;
  /** The built-in files of a remix. The author's own files need not match them. */
  readonly inherited?: ReadonlySet<string>;
  /** The id of each lesson, by its folder's path from the project's root. */
  readonly lessonFolders?: ReadonlyMap<string, string>;
  /** Texts may link to these too. */
  readonly drafts?: LeftOutDrafts | undefined;
  /** Without it, no file is strict. */
  readonly isStrict?: IsStrict;
}

/** Returns a hash of the ids, for the keys of cached results. */
export function digestKnownIds(known: KnownIds): string {
  const text = JSON.stringify(known, (_key, value: unknown) =>
    value instanceof Set || value instanceof Map ? [...value] : value,
  );
  return hash("sha256", text);
}

/** Whether a link leads to a built-in lesson or lab that the course leaves out. It is shown as plain text. */
export function leadsToLeftOut(url: string, known: KnownIds): boolean {
  const [, scheme, id = ""] = /^(lesson|lab):([^#]*)/.exec(url) ?? [];
  if (scheme === "lesson") return builtInLessons.has(id) && !known.lessons.has(id);
  return scheme === "lab" && builtInLabs.has(id) && !known.labs.has(id);
}
