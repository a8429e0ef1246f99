import { parseTyped } from "@/lib/yaml/document";
import type { ContentFiles } from "../files/files";
import { memoizeLast } from "../files/reuse";
import { dialects, type Dialect } from "../schema/dialects";
import { manifestFile } from "./manifest";

/** The dialect in the text of a course.yaml, whatever errors its other fields have. */
export const dialectIn = memoizeLast((manifest): Dialect | undefined => {
  const declared = String(parseTyped(manifest).document.get("markdown"));
  return dialects.find((dialect) => dialect === declared);
});

/** The dialect of the lessons that declare none of their own. */
export async function readCourseDialect(files: ContentFiles): Promise<Dialect | undefined> {
  return dialectIn((await files.read(manifestFile)) ?? "");
}
