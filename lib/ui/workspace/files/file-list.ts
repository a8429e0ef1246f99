import { allStages } from "@/lib/contract/open-problem";
import type { Text } from "@/lib/contract/text";
import type { WorkspaceLab } from "../types";

/** The declarations of `@reconcile/api`, which the full editor can open like a given file. */
export const apiPath = "reconcile-api.d.ts";

export function fileName(path: string): string {
  return path === apiPath ? "@reconcile/api" : path;
}

export interface FileGroup {
  /** The title of the stage that first needs these files. Undefined for the given files. */
  readonly stage?: Text;
  readonly items: readonly string[];
}

/** The student's files by stage, followed by the given files. */
export function fileGroups(
  lab: Pick<WorkspaceLab, "files" | "groups" | "openProblem">,
  libraries: readonly string[],
): FileGroup[] {
  const filesByStage = allStages(lab).map(({ id, title }) => ({
    stage: title,
    items: lab.files.flatMap(({ path, readonly, stage = lab.groups[0]?.id }) =>
      !readonly && stage === id ? [path] : [],
    ),
  }));
  const given = lab.files.flatMap(({ path, readonly }) => (readonly ? [path] : []));
  return [...filesByStage, { items: [...given.toSorted(), ...libraries] }].filter(
    ({ items }) => items.length > 0,
  );
}

/** The files whose names contain the query. If there are none, those that have its letters in order: "spod" finds sync_pod.ts. */
export function findFiles(paths: readonly string[], query: string): string[] {
  const wanted = query.toLowerCase().replaceAll(" ", "");
  const filterByName = (matches: (name: string) => boolean) =>
    paths.filter((path) => matches(fileName(path).toLowerCase()));
  const containing = filterByName((name) => name.includes(wanted));
  if (containing.length > 0) return containing;
  return filterByName((name) => {
    let matchedLetters = 0;
    for (const letter of name) if (letter === wanted[matchedLetters]) matchedLetters += 1;
    return matchedLetters === wanted.length;
  });
}

/** How many tabs fit beside the instructions on a laptop. */
const maxTabs = 5;

/** The files that have a tab: the student's own if they leave room for one more, and the most recently opened. */
export function tabPaths(files: WorkspaceLab["files"], recent: readonly string[]): string[] {
  const editablePaths = files.flatMap(({ path, readonly }) => (readonly ? [] : [path]));
  const shown = [
    ...new Set([...(editablePaths.length < maxTabs ? editablePaths : []), ...recent]),
  ].slice(0, maxTabs);
  // In a fixed order, so that choosing a tab does not move it.
  const order = [...files.map(({ path }) => path), ...shown.toSorted()];
  return shown.toSorted((a, b) => order.indexOf(a) - order.indexOf(b));
}
