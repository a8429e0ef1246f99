import { checkUtf8 } from "../files/decode";
import type { ContentFiles } from "../files/files";
import type { ContentIssue } from "../issues/issue";

/** A lab's code reaches students as it was saved, and compilers read only UTF-8. */
export async function checkCode(
  files: ContentFiles,
  labs: ReadonlySet<string>,
): Promise<ContentIssue[]> {
  const code = (await files.list("labs")).filter(
    (file) => /\.tsx?$/.test(file) && labs.has(file.split("/")[1] ?? ""),
  );
  const found = await Promise.all(
    code.map(async (file) => checkUtf8(file, await files.readBytes(file))),
  );
  return found.filter((issue) => issue !== null);
}
