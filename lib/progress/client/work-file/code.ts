/** Chooses the drafts and the earlier versions that go into a work file. */
import { sameFiles } from "@/lib/contract/report";
import type { KeptCopy } from "@/lib/contract/work";
import { joinHistories } from "../history";
import type { Work } from "./format";

/** How many earlier versions of each lab go into the file. */
export const versionsPerLab = 50;
/** The account accepts about 1,200 versions a minute, and a file must load in one go. */
export const maxVersions = 800;

export type Code = Pick<Work, "drafts" | "history">;

/** Takes the newest of each lab's drafts. The others join its history. */
export function selectCode(
  drafts: Work["drafts"],
  copies: readonly (KeptCopy & { readonly lab: string })[],
): Code {
  const labs = [...new Set(drafts.map(({ lab }) => lab))].map((id) => {
    const isOfLab = ({ lab }: { readonly lab: string }): boolean => lab === id;
    const [newest, ...older] = drafts.filter(isOfLab).sort((a, b) => b.savedAt - a.savedAt);
    const { lab, files, starter, savedAt } = newest!;
    const replaced = older.map((draft) => ({ ...draft, why: "merge" as const }));
    const history = joinHistories([...replaced, ...copies.filter(isOfLab)], [])
      .filter((copy) => !sameFiles(copy.files, files))
      .toSorted(mostValuableFirst)
      .slice(0, versionsPerLab);
    return { draft: { lab, files, starter, savedAt }, history };
  });
  // The place that loads the file has no such submission.
  const history = labs.flatMap(({ draft: { lab }, history: versions }) =>
    versions.map(
      ({ files, savedAt, why }) =>
        ({ lab, files, savedAt, why: why === "submitted" ? "merge" : why }) as const,
    ),
  );
  return {
    drafts: labs.map(({ draft }) => draft),
    history: history.sort(mostValuableFirst).slice(0, maxVersions),
  };
}

/** Snapshots come before versions that were saved while typing, and newer before older. */
function mostValuableFirst(a: KeptCopy, b: KeptCopy): number {
  return Number(a.why === "edit") - Number(b.why === "edit") || b.savedAt - a.savedAt;
}
