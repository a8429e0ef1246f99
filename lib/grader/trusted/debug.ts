import path from "node:path";
import { pathToFileURL } from "node:url";
import { constants, createContext, runInContext } from "node:vm";
import type { LabManifest } from "../../contract/lab";
import type { Report, SourceFiles } from "../../contract/report";
import { ReportBuilder } from "../build-report";
import { compile } from "../compile";
import type { GuestApi, Origin, StartOptions } from "../harness/protocol";
import { sourceMapComment } from "../source-map";
import { pumpTests } from "./pump";

export interface DebugRun {
  readonly lab: LabManifest;
  readonly bundle: string;
  readonly files: SourceFiles;
  /** Where the files are on disk, which is how debuggers match them with breakpoints. */
  readonly folder: string;
  readonly start: StartOptions;
}

/**
 * Runs a lab's tests on V8 in this thread, where Node's inspector can pause them. It is NOT a
 * sandbox and has no limits: use it only for the user's own code, on their own computer.
 */
export async function runForDebugger(run: DebugRun): Promise<Report> {
  const { lab, bundle, files, folder, start } = run;
  const begun = performance.now();
  const builder = new ReportBuilder({ ...start, manifest: lab, files, hidden: true, engine: "v8" });
  // This leaves out the statements' marks, at each of which a debugger would stop.
  const compiled = compile(files, lab, (file) => file.emit([]));
  if (compiled.modules.length > 0) {
    const realm = createContext(constants.DONT_CONTEXTIFY);
    const api = runInContext(bundle, realm, { filename: "lab-tests.js" }) as GuestApi;
    for (const { id, path: file, code, imports } of compiled.modules) {
      const address = pathToFileURL(path.join(folder, file)).href;
      const source = files[file] ?? lab.starter[file] ?? "";
      // The last sourceURL wins, so this one replaces the compiler's.
      const script = `${code}\n//# sourceURL=${address}${sourceMapComment(address, source)}`;
      const factory: unknown = runInContext(script, realm, { filename: address });
      const origin: Origin = { address, asyncBounds: [] };
      api.define(id, factory, JSON.stringify(imports), JSON.stringify(origin));
    }
    await pumpTests(api, start, (json) => builder.add(json, performance.now() - begun));
  }
  return builder.finish({
    fuel: 0,
    realMs: performance.now() - begun,
    ...(!compiled.ok && { stop: compiled.stop }),
  });
}
