import type { ManifestLesson } from "../model/types";

/** A lesson's generators: the files `generators/<id>.ts` in its folder. */
export function generatorFiles(
  lesson: Pick<ManifestLesson, "path">,
  contentFiles: readonly string[],
): string[] {
  const folder = `content/${lesson.path}/generators/`;
  return contentFiles.filter(
    (file) => file.startsWith(folder) && /^[^/.]+\.ts$/.test(file.slice(folder.length)),
  );
}
