/** Releases 1.1 to 1.5 kept the whole form in one field of the browser's draft. */
import type { DraftFields } from "../../../../_parts/draft-storage";
import type { ExamFormState } from "../draft";

export function readWholeExam(fields: DraftFields): ExamFormState | undefined {
  return fields["exam"] as ExamFormState | undefined;
}
