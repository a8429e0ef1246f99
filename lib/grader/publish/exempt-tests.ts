import type { TestSources } from "../../contract/test-sources";

/** The tests to which a rule does not apply, because the reference would fail them otherwise. */
export interface ExemptTests {
  /** The ids of the tests in which student code may catch any error of a callback. */
  readonly accidents: readonly string[];
  /** The ids of the tests that follow harness/compat/earlier-rules.ts. */
  readonly earlierRules: readonly string[];
}

/** The build writes this file for `check`, beside the manifest of a course's own lab. */
export const authorNotesFile = "author-notes.json";

export interface AuthorNotes {
  /** The lines of the full bundle. They include hidden tests, so the file must not be served. */
  readonly lines: TestSources;
}
