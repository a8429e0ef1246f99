import type { Languages } from "@/lib/i18n/locales";
import type { LabSources } from "@/lib/lab-folder/sources";
import { readTradeOffs, tradeOffsFile } from "@/lib/lab-folder/trade-offs";
import { advice, asHouseRule, finding, type Finding } from "../../shared/checks/finding";

/** Checks a lab's trade-offs, if it has any. The build has already refused a malformed file. */
export function tradeOffFindings(
  lab: Pick<LabSources, "folder" | "alternative">,
  languages: Languages,
): Finding[] {
  const tradeOffs = readTradeOffs(lab.folder);
  if (!tradeOffs) return [];
  const untranslated = Object.entries({ ...tradeOffs }).flatMap(([field, text]) =>
    typeof text === "string" || languages.some((language) => !text[language]) ? [field] : [],
  );
  return [
    finding(
      "the trade-offs cover every solution",
      lab.alternative && !tradeOffs.alternative
        ? `the lab has a second solution, so say what it does under \`alternative\` in ${tradeOffsFile}`
        : "",
      `这个实验有第二种解法，请在 ${tradeOffsFile} 的 alternative 下说明它的做法。`,
    ),
    ...(languages.length > 1
      ? [
          advice(
            "the trade-offs exist in both languages",
            untranslated.length > 0
              ? `write \`en\` and \`zh\` for ${untranslated.join(", ")} in ${tradeOffsFile}`
              : "",
          ),
        ]
      : []),
  ].map(asHouseRule);
}
