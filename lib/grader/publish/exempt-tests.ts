import type { Report, TestReport } from "../../contract/report";
import type { TestSources } from "../../contract/test-sources";
import { accidentMessage } from "../harness/vitest/names";

/** A test in which student code may catch any error of a callback, because the reference does. */
export type ExemptTest = Pick<TestReport, "id" | "hidden">;

/** Lists the further tests that the reference has failed only by catching such an error. */
export function findExemptTests(known: readonly ExemptTest[], { tests }: Report): ExemptTest[] {
  return tests
    .filter(({ failure }) => failure?.message?.en.includes(accidentMessage.en))
    .filter(({ id }) => !known.some((each) => each.id === id))
    .map(({ id, hidden }) => ({ id, hidden }));
}

/** The build writes this file for `check`, beside the manifest of a course's own lab. */
export const authorNotesFile = "author-notes.json";

export interface AuthorNotes {
  /** The lines of the full bundle. They include hidden tests, so the file must not be served. */
  readonly lines: TestSources;
}
