import type { Report, TestReport } from "../../contract/report";
import type { TestSources } from "../../contract/test-sources";
import { noAssertion } from "../harness/failures";
import { accidentMessage } from "../harness/vitest/names";

export type ExemptTest = Pick<TestReport, "id" | "hidden">;

/** The tests to which a rule does not apply, because the reference would fail them otherwise. */
export interface ExemptTests {
  /** In these tests, student code may catch any error of a callback. */
  readonly accidents: readonly ExemptTest[];
  /** These tests may end without an assertion. */
  readonly unasserted: readonly ExemptTest[];
}

/**
 * Adds the tests that the reference has failed because of a rule.
 * @returns undefined if there are none
 */
export function addExemptTests(exempt: ExemptTests, { tests }: Report): ExemptTests | undefined {
  const add = (known: readonly ExemptTest[], message: string): ExemptTest[] => [
    ...known,
    ...tests
      .filter(({ failure }) => failure?.message?.en.includes(message))
      .filter(({ id }) => !known.some((each) => each.id === id))
      .map(({ id, hidden }) => ({ id, hidden })),
  ];
  const accidents = add(exempt.accidents, accidentMessage.en);
  const unasserted = add(exempt.unasserted, noAssertion.message.en);
  const hasGrown =
    accidents.length > exempt.accidents.length || unasserted.length > exempt.unasserted.length;
  return hasGrown ? { accidents, unasserted } : undefined;
}

/** The build writes this file for `check`, beside the manifest of a course's own lab. */
export const authorNotesFile = "author-notes.json";

export interface AuthorNotes {
  /** The lines of the full bundle. They include hidden tests, so the file must not be served. */
  readonly lines: TestSources;
  /** The ids of the tests in which the reference reaches no assertion. */
  readonly unasserted: readonly string[];
}
