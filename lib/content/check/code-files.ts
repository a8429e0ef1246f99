import { isUtf8 } from "node:buffer";
import { checkEncoding, decodeText } from "../files/decode";
import type { ContentFiles } from "../files/files";
import { errorAt, type ContentIssue } from "../issues/issue";

/** A lab's code reaches students as it was saved, and compilers read only UTF-8. */
export async function checkCode(
  files: ContentFiles,
  labs: ReadonlySet<string>,
): Promise<ContentIssue[]> {
  const code = (await files.list("labs")).filter(
    (file) => /\.tsx?$/.test(file) && labs.has(file.split("/")[1] ?? ""),
  );
  const found = await Promise.all(code.map((file) => checkFile(files, file)));
  return found.filter((issue) => issue !== null);
}

async function checkFile(files: ContentFiles, file: string): Promise<ContentIssue | null> {
  const bytes = (await files.readBytes(file)) ?? new Uint8Array();
  // UTF-16 without a byte-order mark can be valid UTF-8, with a NUL beside each letter.
  return (
    checkEncoding(file, decodeText(bytes)) ??
    (isUtf8(bytes)
      ? null
      : errorAt("file-encoding", file, 1, "this file is UTF-16. Save code files as UTF-8"))
  );
}
