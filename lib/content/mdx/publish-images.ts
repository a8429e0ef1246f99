import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import { contentCheckFile } from "../files/built-files";
import type { ContentFiles } from "../files/files";
import { projectRoot } from "../files/root";
import type { PublicFile } from "../model/assets";

/**
 * Copies files to where browsers ask for them. A file that is there already is current, because its URL depends on its content.
 * @param target the folder of a build. A preview names none
 */
export async function publishImages(
  files: ContentFiles,
  published: readonly PublicFile[],
  target?: string,
): Promise<void> {
  const root = target ?? projectRoot();
  for (const { file, address, content } of published) {
    const place = path.join(/* turbopackIgnore: true */ root, "public", address);
    const bytes = existsSync(place) ? null : (content ?? (await files.readBytes(file)));
    if (!bytes) continue;

    // Without this file, the next build redoes the lessons, and so removes what only a preview has shown.
    if (!target)
      rmSync(path.join(/* turbopackIgnore: true */ root, contentCheckFile), { force: true });
    writeFileAtomic(place, bytes);
  }
}
