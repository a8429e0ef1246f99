import type { Report, TestReport } from "../../contract/report";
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
