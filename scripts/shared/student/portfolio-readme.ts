import { fill } from "@/lib/i18n/fill";
import { swappableParts } from "@/cluster/live/swappable-parts";
import type { LabManifest } from "@/lib/contract/lab";
import type { Locale } from "@/lib/i18n/locales";
import * as portfolio from "@/lib/i18n/messages/portfolio";

export interface PassedLab {
  readonly lab: LabManifest;
  /** The number of tests that the submission passed, including hidden ones. */
  readonly tests: number;
}

export const labsFolder = "labs";

const beginMarker = "<!-- reconcile get --all rewrites the text from here to the next comment. -->";
const endMarker = "<!-- End of the generated text. -->";

/** Whether `get --all` has written into this README. */
export const isGenerated = (text: string): boolean => text.includes(beginMarker);

/** Whether the lab's code runs in the cluster. */
export const isPart = ({ lab }: PassedLab): boolean =>
  swappableParts.some((part) => part.lab === lab.id);

/** @param existing the README that is already there. Only the text between its two markers changes. */
export function readme(passed: readonly PassedLab[], locale: Locale, existing?: string): string {
  const words = portfolio[locale];
  const parts = passed.filter(isPart);
  const others = passed.filter((lab) => !isPart(lab));
  const counts = { own: parts.length, all: swappableParts.length, labs: labsFolder };
  const generated = [
    beginMarker,
    ...(parts.length > 0
      ? [fill(words.cluster, counts), table(parts, locale), fill(words.run, counts)]
      : []),
    ...(others.length > 0 ? [words.otherLabs, table(others, locale)] : []),
    fill(words.testing, { labs: labsFolder, lab: passed[0]?.lab.id ?? "" }),
    endMarker,
  ].join("\n\n");
  if (existing === undefined)
    return `${parts.length > 0 ? words.clusterTitle : words.labsTitle}\n\n${generated}\n`;
  const from = existing.indexOf(beginMarker);
  const to = existing.indexOf(endMarker, from);
  if (from < 0 || to < 0) return existing;
  return existing.slice(0, from) + generated + existing.slice(to + endMarker.length);
}

function table(passed: readonly PassedLab[], locale: Locale): string {
  const rows = passed.map(({ lab, tests }) => {
    const folder = `${labsFolder}/${lab.id}`;
    const files = lab.files.filter(({ readonly }) => !readonly);
    const cells = [
      `[${escapeCell(lab.title[locale])}](${folder}/INSTRUCTIONS.md)`,
      escapeCell(lab.summary[locale]),
      files.map(({ path }) => `[\`${path}\`](${folder}/${path})`).join(", "),
      tests,
    ];
    return `| ${cells.join(" | ")} |`;
  });
  return [portfolio[locale].columns, "|---|---|---|--:|", ...rows].join("\n");
}

const escapeCell = (text: string) => text.replace(/[\\|[\]<]/g, "\\$&").replace(/\s+/g, " ");
