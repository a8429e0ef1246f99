/**
 * A student's draft stores the starter files that it was written from, so that the workspace can
 * notice when the lab changes. Drafts from before release 1.1 lack them. This file fills them in.
 */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import type { SourceFiles } from "@/lib/contract/report";
import { packFiles, tryUnpackFiles } from "@/lib/progress/files";
import type { ClassSite } from "../model/access";
import type { CatalogLab } from "../model/catalog";

const batchSize = 200;

/**
 * Gives each such draft the starter that its lab has now, so that it notices every later change.
 */
export async function storeDraftStarters({ db, catalog }: ClassSite): Promise<void> {
  // Labs without `translated`, such as the "Break it" exercises, are skipped. Their Chinese starter
  // is not available here, and storing the English one could look like a change to the lab.
  const labs = [...catalog.labs.values()].filter(({ translated }) => translated);
  const where = { starter: null, lab: { in: labs.map(({ id }) => id) } };
  const orderBy = [{ userId: "asc" as const }, { lab: "asc" as const }];
  // A damaged draft still matches the filter, so the next batch has to skip it.
  let damaged = 0;
  for (;;) {
    const drafts = await db.draft.findMany({ where, orderBy, skip: damaged, take: batchSize });
    if (drafts.length === 0) return;
    const completed = drafts.flatMap(({ userId, lab, files }) => {
      const written = tryUnpackFiles(files, `the draft of user ${userId} for the lab ${lab}`);
      if (!written) return [];
      return { userId, lab, starter: packFiles(starterOf(written, catalog.labs.get(lab)!)) };
    });
    damaged += drafts.length - completed.length;
    await db.$transaction(async (tx) => {
      for (const { userId, lab, starter } of completed)
        await tx.draft.updateMany({ where: { ...where, userId, lab }, data: { starter } });
    });
    await yieldToRequests();
  }
}

/**
 * The starter of each file that a student writes, in the language whose comments their draft has. A
 * file that the lab no longer has gets an empty starter, so it stays among the student's own files.
 */
function starterOf(written: SourceFiles, { files, starter, translated }: CatalogLab): SourceFiles {
  const readOnly = new Set(files.filter(({ readonly }) => readonly).map(({ path }) => path));
  const allFiles = Object.entries({ ...starter, ...written });
  const editable = allFiles.filter(([path]) => !readOnly.has(path));
  return Object.fromEntries(
    editable.map(([path, text]) => {
      const en = starter[path] ?? "";
      const zh = translated?.zh[path] ?? en;
      const linesOnlyInChinese = zh.split("\n").filter((line) => !en.includes(line));
      const isChinese = linesOnlyInChinese.some((line) => text.includes(line));
      return [path, isChinese ? zh : en];
    }),
  );
}
