/** Terminal output that is pasted into a lesson may have color codes and bytes that were not text. */
import { isUtf8 } from "node:buffer";
import { stripVTControlCharacters } from "node:util";
import { warningAt, type ContentIssue } from "../issues/issue";
import { checkEncoding } from "../files/decode";
import type { ContentFiles } from "../files/files";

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

/** The error for a lesson that was saved in another encoding. Only its bytes tell that from pasted output. */
export async function checkSavedEncoding(
  files: ContentFiles,
  file: string,
  source: string,
): Promise<ContentIssue | null> {
  const issue = checkEncoding(file, source);
  const bytes = issue && (await files.readBytes(file));
  if (!bytes) return null;
  const hasUtf16Mark = /^(?:255,254|254,255)$/.test(bytes.subarray(0, 2).join());
  // UTF-16 without that mark can be valid UTF-8, in which every other character is NUL.
  const hasManyNuls = source.split("\0").length > source.length / 4;
  return hasManyNuls || !(hasUtf16Mark || isUtf8(bytes)) ? issue : null;
}
