import { existsSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import type { ContentFiles } from "../files/files";
import { projectRoot } from "../files/root";
import type { PublicFile } from "../model/assets";

/** Copies files to where browsers ask for them. A file that is there already is current, because its URL depends on its content. */
export async function publishImages(
  files: ContentFiles,
  published: readonly PublicFile[],
  root: string = projectRoot(),
): Promise<void> {
  for (const { file, address, content } of published) {
    const target = path.join(/* turbopackIgnore: true */ root, "public", address);
    const bytes = existsSync(target) ? null : (content ?? (await files.readBytes(file)));
    if (bytes) writeFileAtomic(target, bytes);
  }
}
