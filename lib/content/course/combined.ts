import type { ContentIssue } from "../issues/issue";
import type { ContentFiles } from "../files/files";

/** Generated beside course.yaml when a course in its own folder uses built-in content. */
export const combinedFile = "content/combined.json";

/** The facts that are lost when a course's files are combined with the built-in ones. */
export interface Combined {
  /** The files below content/ that come unchanged from the built-in course. */
  readonly inherited: readonly string[];
  /** The text of the author's course.yaml. */
  readonly source: string;
  /** By lesson id: its line in the author's course.yaml. */
  readonly lessonLines: Readonly<Record<string, number>>;
  /** By the id of each track that the author lists: the lines of its steps. Empty if it inherits them. */
  readonly trackLines: Readonly<Record<string, readonly number[]>>;
  /** Warnings about the files that replace built-in ones. */
  readonly issues: readonly ContentIssue[];
}

export async function readCombined(files: ContentFiles): Promise<Combined | undefined> {
  const text = await files.read(combinedFile);
  return text === null ? undefined : (JSON.parse(text) as Combined);
}
