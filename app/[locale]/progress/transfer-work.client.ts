import { draftLimits, isTooLargeForAccount } from "@/lib/contract/work";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/work-file";
import { readerProgress } from "@/lib/progress/client/reader";
import { collectWork } from "@/lib/progress/client/work-file/collect";
import {
  composeWorkFile,
  maxFileBytes,
  readWork,
  WorkError,
} from "@/lib/progress/client/work-file/format";
import { mergeWork } from "@/lib/progress/client/work-file/merge";
import { download } from "@/lib/ui/workspace/download";

/** The course's labs: their titles by id. */
export type LabTitles = Readonly<Record<string, string>>;

export interface TransferNotice {
  readonly tone: "ok" | "warn" | "fail";
  readonly lines: readonly string[];
}

/** Downloads all of the reader's work. Resolves to an outcome only if that fails, or if something is left out. */
export async function saveWork(
  labs: LabTitles,
  locale: Locale,
): Promise<TransferNotice | undefined> {
  try {
    const work = await collectWork(await readerProgress());
    const { text, omittedLabs, omitsMore } = composeWorkFile(work);
    download(`reconcile-work-${new Date().toISOString().slice(0, 10)}.json`, text);
    const words = messages[locale];
    const lines = [
      omittedLabs.length > 0 &&
        words.leftOut(listOf(omittedLabs, locale, labs), maxFileBytes / 1e6),
      omitsMore && words.moreLeftOut(maxFileBytes / 1e6),
    ].filter((line) => typeof line === "string");
    return lines.length > 0 ? { tone: "warn", lines } : undefined;
  } catch (error) {
    return failure(error, locale);
  }
}

export async function loadWork(
  file: Blob,
  labs: LabTitles,
  locale: Locale,
): Promise<TransferNotice> {
  const text = messages[locale];
  const titles = (ids: readonly string[]) => listOf(ids, locale, labs);
  try {
    const work = await readWork(file);
    const progress = await readerProgress();
    const { bothKept, refused, othersRefused, unsavedFiles } = await mergeWork(progress, work);
    // Updates the summary that other pages show.
    await readerProgress();
    const tooLarge = refused.filter((lab) =>
      work.drafts.some((draft) => draft.lab === lab && isTooLargeForAccount(draft.files)),
    );
    const invalid = refused.filter((lab) => !tooLarge.includes(lab));
    const warnings = [
      tooLarge.length > 0 && text.tooLarge(titles(tooLarge), draftLimits.bytes / 1e3),
      invalid.length > 0 && text.refused(titles(invalid), draftLimits.files),
      othersRefused && text.othersRefused(othersRefused),
      unsavedFiles && text.clusterFilesUnsaved(listOf(unsavedFiles, locale)),
    ].filter((line) => typeof line === "string");
    const lines = [
      text.loaded(work.drafts.length - refused.length, work.stages.length, work.lessons.length),
      bothKept.length > 0 && text.bothKept(titles(bothKept)),
      ...warnings,
      progress.owner !== null && work.passes.length > 0 && text.unverified,
    ].filter((line) => typeof line === "string");
    return { tone: warnings.length > 0 ? "warn" : "ok", lines };
  } catch (error) {
    return failure(error, locale);
  }
}

/** Lists names in a sentence, each by its title if it has one. */
function listOf(names: readonly string[], locale: Locale, titles: LabTitles = {}): string {
  return new Intl.ListFormat(locale).format(
    names.map((name) => (Object.hasOwn(titles, name) ? titles[name]! : name)),
  );
}

function failure(error: unknown, locale: Locale): TransferNotice {
  const { problem, where } =
    error instanceof WorkError
      ? error
      : ({
          problem: error instanceof DOMException ? "storage" : "unknown",
          where: String(error),
        } as const);
  const line = fill(messages[locale].problems[problem], { limit: maxFileBytes / 1e6, where });
  return { tone: "fail", lines: [line] };
}
