/** Fits an earlier attempt to the files that its lab has today, for a re-grade. */
import type { SourceFiles } from "@/lib/contract/report";
import type { CatalogLab } from "../model/catalog";

const importOf = (path: string): string => `./${path.replace(/\.ts$/, "")}`;

/**
 * Returns an earlier attempt's code as the files that the lab has today. A file that is read-only,
 * or that the attempt lacks, gets the starter code. If the lab has lost exactly one of the
 * attempt's files, and has exactly one new file in the attempt's stages, the file is treated as
 * renamed.
 * @param stages the stages that the lab had at the time of the attempt
 */
export function carryOverFiles(
  written: SourceFiles,
  stages: readonly string[],
  lab: Pick<CatalogLab, "files" | "starter">,
): SourceFiles {
  const rename = findRename(written, stages, lab);
  const own = rename === undefined ? written : applyRename(written, rename);
  return Object.fromEntries(
    lab.files.map(({ path, readonly }) => {
      const starter = lab.starter[path] ?? "";
      if (readonly) return [path, starter];
      return [path, own[path] ?? starter];
    }),
  );
}

interface Rename {
  readonly from: string;
  readonly to: string;
}

function findRename(
  written: SourceFiles,
  stages: readonly string[],
  { files }: Pick<CatalogLab, "files">,
): Rename | undefined {
  const gone = Object.keys(written).filter((path) => files.every((file) => file.path !== path));
  const editable = files.filter(({ readonly }) => !readonly);
  const ofStages = editable.filter(({ stage }) => !stage || stages.includes(stage));
  const added = ofStages.filter(({ path }) => !(path in written));
  if (gone.length !== 1 || added.length !== 1) return undefined;
  return { from: gone[0]!, to: added[0]!.path };
}

/** Renames the file, and updates the imports of it. */
function applyRename(written: SourceFiles, { from, to }: Rename): SourceFiles {
  const updateImport = (name: string) =>
    name.replace(/\.[jt]s$/, "") === importOf(from) ? importOf(to) : name;
  return Object.fromEntries(
    Object.entries(written).map(([path, text]) => [
      path === from ? to : path,
      text.replace(/(?<=from\s*["'])[^"']+/g, updateImport),
    ]),
  );
}
