import path from "node:path";
import type { LabFile } from "../../../contract/lab";
import { toModuleId } from "../../../contract/module-ids";
import { dropNumber, toStageId } from "../../../contract/title-ids";
import { collectValueImports } from "./comparisons";
import type { VitestFile } from "./folder";
import type { TestSource } from "./modules";

/**
 * Gives each file that students edit the stages whose tests import it, so that a stage opens its own
 * file. A file that is named like a stage starts there.
 */
export function assignStages(
  files: readonly LabFile[],
  testFiles: readonly VitestFile[],
  modules: ReadonlyMap<string, TestSource>,
): readonly LabFile[] {
  const visible = testFiles.filter(({ hidden }) => !hidden);
  if (visible.length < 2 || files.filter(({ readonly }) => !readonly).length < 2) return files;
  return files.map((file) => {
    const ownId = toStageId(dropNumber(path.posix.parse(file.path).name));
    const namesake = visible.findIndex(({ stage }) => stage === ownId);
    const importers = visible
      .slice(Math.max(0, namesake))
      .filter(({ name }) =>
        collectValueImports(modules, name).some(({ student }) => student === toModuleId(file.path)),
      );
    const first = visible[namesake] ?? importers[0];
    if (file.readonly || !first) return file;
    return { ...file, stage: first.stage, lastStage: (importers.at(-1) ?? first).stage };
  });
}
