/**
 * A folder remembers the last draft whose edits its files contain. That tells the edits made here
 * from those made in a browser since.
 */
import path from "node:path";
import * as z from "zod";
import type { SourceFiles } from "@/lib/contract/report";
import { readText, writeFileAtomic } from "@/lib/files";
import { buildsOn, type Lineage } from "@/lib/progress/lineage";

const baseFile = ".reconcile/draft-base.json";

const baseSchema = z.object({
  lineage: z.record(z.string(), z.number()),
  files: z.record(z.string(), z.string()),
});

/** Empty unless the draft was written from the remembered one. Another account's was not, and a restored backup's may not be. */
export function readDraftBase(folder: string, draft: Lineage = {}): SourceFiles {
  try {
    const base = baseSchema.parse(JSON.parse(readText(path.join(folder, baseFile)) ?? ""));
    return buildsOn(draft, base.lineage) ? base.files : {};
  } catch {
    return {};
  }
}

export function writeDraftBase(folder: string, files: SourceFiles, lineage: Lineage = {}): void {
  writeFileAtomic(path.join(folder, baseFile), JSON.stringify({ lineage, files }));
}
