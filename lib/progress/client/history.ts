import type { SourceFiles } from "@/lib/contract/report";
import type { KeptCopy } from "@/lib/contract/work";

const textOf = (files: SourceFiles) =>
  JSON.stringify(Object.entries(files).sort(([a], [b]) => (a < b ? -1 : 1)));

/**
 * Joins this device's copies and the account's into one history, newest first. Of equal texts, it
 * keeps a copy with a reason rather than one of ordinary typing, and then the later one.
 */
export function joinHistories(
  onDevice: readonly KeptCopy[],
  inAccount: readonly KeptCopy[],
): readonly KeptCopy[] {
  const browserByText = new Map(
    [...onDevice, ...inAccount].flatMap(({ files, browser }) =>
      browser ? [[textOf(files), browser] as const] : [],
    ),
  );
  const copyByText = new Map<string, KeptCopy>();
  for (const copy of [...onDevice, ...inAccount].sort(
    (a, b) => Number(b.why !== "edit") - Number(a.why !== "edit") || b.savedAt - a.savedAt,
  )) {
    const text = textOf(copy.files);
    const browser = browserByText.get(text);
    if (!copyByText.has(text))
      copyByText.set(text, browser === undefined ? copy : { ...copy, browser });
  }
  return [...copyByText.values()].sort((a, b) => b.savedAt - a.savedAt);
}
