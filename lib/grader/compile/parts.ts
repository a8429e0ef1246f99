import type { LabManifest } from "../../contract/lab";
import { labOfRevision } from "../../contract/mission";
import type { SourceFiles } from "../../contract/report";
import { compile, type CompiledModule, type CompileResult } from ".";

/** The labs whose files a recording may use, by id. */
export type Parts = Readonly<Record<string, Pick<LabManifest, "files" | "starter" | "api">>>;

/**
 * A module with these exports. The wrapper stays on line 1, so that `fields` keeps its line
 * numbers.
 */
const createDataModule = (id: string, path: string, fields: string): CompiledModule => ({
  id,
  path,
  code: `(function(exports){Object.assign(exports,{${fields}})})`,
  imports: {},
  asyncBounds: [],
});

/**
 * Compiles files of several labs, named `<lab>/<file>` or `<revision>/<file>`, for tests that link them themselves. Each
 * module exports its `code` and `imports` instead of running. Any other file is data, and exports
 * its `text`.
 */
export function compileParts(files: SourceFiles, parts: Parts): CompileResult {
  const entries = Object.entries(files);
  const modules = entries
    .filter(([path]) => !path.includes("/"))
    .map(([path, text]) => createDataModule(path, path, `text:${JSON.stringify(text)}`));
  for (const name of new Set(entries.map(([path]) => path.split("/")[0]!))) {
    const lab = Object.hasOwn(parts, labOfRevision(name)) && parts[labOfRevision(name)];
    if (!lab) continue;
    const partFiles = entries
      .filter(([path]) => path.startsWith(`${name}/`))
      .map(([path, text]) => [path.slice(name.length + 1), text]);
    const result = compile(Object.fromEntries(partFiles), lab);
    if (!result.ok) {
      // The language hints' positions are within one part, and the explanation has the one that matters.
      const { at, habits: _, ...rest } = result.stop;
      const stop = { ...rest, ...(at && { at: { ...at, file: `${name}/${at.file}` } }) };
      return { ok: false, stop, problems: [stop], modules: [], habits: [] };
    }
    for (const { id, path, code, imports } of result.modules) {
      if (!(path in lab.starter)) {
        modules.push(
          createDataModule(
            `${name}/${id}`,
            `${name}/${path}`,
            `imports:${JSON.stringify(imports)},code:${code}\n`,
          ),
        );
      }
    }
  }
  return { ok: true, modules, habits: [] };
}
