/** Infers from a lab's starter which stages build on each other's code. */
import { listStageFiles, type StagedLab, stubsOf } from "./stage-code";

/** An import of values from another file of the lab. The group is its name, without an extension. */
const localImport = /^import (?!type )[^;"']*["']\.\/([^"']+?)(?:\.[jt]s)?["']/gm;

/** The ids of the earlier stages that are written in these stages' files, or in files that those import. */
export function listUnderlyingStages(lab: StagedLab, stages: readonly string[]): string[] {
  const ids = lab.groups.map(({ id }) => id);
  const underlying = stages.flatMap((stage) => {
    const used = withImportedFiles(lab, listOwnFiles(lab, stage));
    const earlier = ids.slice(0, Math.max(0, ids.indexOf(stage)));
    return earlier.filter((id) => listOwnFiles(lab, id).some((path) => used.has(path)));
  });
  return ids.filter((id) => underlying.includes(id) && !stages.includes(id));
}

/** A stage that has no file or stub of its own extends the files that are being written at its point. */
function listOwnFiles(lab: StagedLab, stage: string): string[] {
  const begun = lab.files.flatMap((file) => (file.stage === stage ? file.path : []));
  const withStubs = stubsOf(lab).flatMap((stub) => (stub.stage === stage ? stub.file : []));
  const own = [...begun, ...withStubs];
  return own.length > 0 ? own : listStageFiles(lab, stage);
}

function withImportedFiles(lab: StagedLab, paths: readonly string[]): Set<string> {
  const used = new Set(paths);
  // A set's iterator also visits the paths that the loop adds.
  for (const path of used) {
    for (const [, name] of (lab.starter[path] ?? "").matchAll(localImport)) {
      const imported = lab.files.find((file) => file.path.replace(/\.\w+$/, "") === name);
      if (imported) used.add(imported.path);
    }
  }
  return used;
}
