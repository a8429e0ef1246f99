/** Terminal output that is pasted into a lesson may have color codes and bytes that were not text. */
import { stripVTControlCharacters } from "node:util";
import { warningAt, type ContentIssue } from "../issues/issue";
import { checkEncoding } from "../files/decode";

/** Removes color codes and other control characters, with a warning. Every line keeps its number. */
export function withoutControls(
  file: string,
  source: string,
): { source: string; issues: ContentIssue[] } {
  const line = checkEncoding(file, source)?.line;
  if (line === undefined) return { source, issues: [] };
  const message =
    "this line has control characters or �, probably from a terminal. Control characters are left out, and � is shown";
  const lines = source.split("\n").map((each) => stripVTControlCharacters(each));
  return {
    source: lines.join("\n").replace(/[\0-\x08\x0e-\x1f]/g, ""),
    issues: [warningAt("file-encoding", file, line, message)],
  };
}
