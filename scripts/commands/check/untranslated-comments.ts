import path from "node:path";
import { builtInLabs } from "@/lib/content/schema/built-in";
import { digest } from "@/lib/files";
import { SavedValue } from "@/lib/files/saved-value";
import { notLabCode, sourceDigests } from "../../build-tools/source-digests";
import { root } from "../../shared/built-labs";

/**
 * Lists the comments that a Chinese reader would get in English, as `lab: text`. Labs share files and
 * comments, so it reads all of them, and saves the result.
 *
 * @param wanted the labs that are being checked. The rule holds only for built-in ones
 * @param known all labs of the course
 * @param checker a digest of the check's code
 */
export async function findUntranslatedComments(
  wanted: readonly string[],
  known: readonly string[],
  declarations: string,
  checker: string,
): Promise<readonly string[]> {
  if (!wanted.some((id) => builtInLabs.has(id))) return [];

  const digestLabs = () => sourceDigests(root)(["content/course.yaml", "labs"], notLabCode);
  const sources = digestLabs();
  const file = path.join(root, "build", "checked", "_comments");
  const saved = new SavedValue<readonly string[]>(file, () =>
    digest(checker, declarations, sources),
  );
  const earlier = process.env.CI ? undefined : saved.read();
  if (earlier) return earlier;

  const { readUntranslatedComments } = await import("./lab-findings");
  const texts = await readUntranslatedComments(known, declarations);
  if (digestLabs() === sources) saved.write(texts);
  return texts;
}
