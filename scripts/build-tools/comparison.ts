import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { comparisonFile, type ComparisonMaterial, type TradeOffs } from "@/lib/contract/solutions";
import { toText } from "@/lib/contract/text";
import { inChinese } from "@/lib/grader/publish/comments";
import { readText, writeFileAtomic } from "@/lib/files";
import { Inputs, publisherDigest } from "@/lib/grader/publish/inputs";
import { findStageStarts } from "@/lib/grader/publish/stages/stage-lines";
import { allTranslations } from "@/lib/grader/publish/translations";
import type { Locale } from "@/lib/i18n/locales";
import { readTradeOffs, type WrittenTradeOffs } from "@/lib/lab-folder/trade-offs";

/**
 * Writes what students read beside the reference solution, for labs that are built already. It stays in build/, so that only the
 * solution's route can hand it out.
 * @throws LabError if a lab's trade-offs are malformed
 */
export function writeComparisons(root: string, ids: readonly string[]): void {
  const translations = allTranslations(root);
  const shared = [publisherDigest(root), JSON.stringify([...translations])];
  const translate = (files: SourceFiles): SourceFiles =>
    Object.fromEntries(
      Object.entries(files).map(([name, text]) => [name, inChinese(text, translations)]),
    );
  for (const id of ids) {
    const folder = path.join(root, "labs", id);
    const target = path.join(root, "build", "labs", id);
    const lab = JSON.parse(readFileSync(path.join(target, "manifest.json"), "utf8")) as LabManifest;
    const reference = editableFiles(path.join(folder, "solution"), lab);
    const alternative = editableFiles(path.join(folder, "alternative"), lab);
    const tradeOffs = readTradeOffs(folder);
    const inputs = new Inputs(root, path.join(target, "comparison-inputs.json"), [
      ...shared,
      JSON.stringify([reference, alternative, tradeOffs, lab.starter, lab.files, lab.groups]),
    ]);
    if (inputs.unchanged() && existsSync(path.join(target, comparisonFile))) continue;
    const stageStarts = findStageStarts(lab, reference ?? {});
    const material: Record<Locale, ComparisonMaterial> = {
      en: {
        stageStarts,
        ...(alternative && { alternative }),
        ...(tradeOffs && { tradeOffs: inLanguage(tradeOffs, "en") }),
      },
      zh: {
        stageStarts,
        ...(reference && { translated: translate(reference) }),
        ...(alternative && { alternative: translate(alternative) }),
        ...(tradeOffs && { tradeOffs: inLanguage(tradeOffs, "zh") }),
      },
    };
    writeFileAtomic(path.join(target, comparisonFile), JSON.stringify(material));
    inputs.remember([]);
  }
}

/** Undefined if the folder has none of the files that a student writes. */
function editableFiles(folder: string, { files }: LabManifest): SourceFiles | undefined {
  const found = files.flatMap(({ path: name, readonly }) => {
    const text = readonly ? undefined : readText(path.join(folder, name));
    return text === undefined ? [] : [[name, text] as const];
  });
  return found.length > 0 ? Object.fromEntries(found) : undefined;
}

function inLanguage(
  { question, reference, alternative, upstream }: WrittenTradeOffs,
  locale: Locale,
): TradeOffs<string> {
  return {
    question: toText(question)[locale],
    reference: toText(reference)[locale],
    ...(alternative && { alternative: toText(alternative)[locale] }),
    ...(upstream && { upstream: toText(upstream)[locale] }),
  };
}
