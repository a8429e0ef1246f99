import { constants, createContext, runInContext } from "node:vm";
import { bundle } from "@/lib/config/bundle.mjs";
import type { Inspection, InspectOptions } from "@/lib/contract/inspection";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { ReportBuilder, type ReportedLab } from "../../build-report";
import { compile, type CompiledFor } from "../../compile";
import type { GuestApi } from "../../harness/protocol";
import { pumpTests } from "../../trusted/pump";
import { compileWithProbes } from "../instrument";
import type { Recorder, Recording } from "../recorder";

export interface BundledLab {
  readonly manifest: ReportedLab & CompiledFor;
  readonly bundle: string;
}

export type FinishedInspection = Inspection &
  Recording & { readonly report: Report; readonly iterations: number };

/** The recorder must be evaluated in the realm of the code that it reads, as in a worker. */
const { outputFiles } = await bundle({
  stdin: {
    contents: `import { trackProxies } from "../proxies.ts";
      export { Recorder } from "../recorder.ts";
      trackProxies();`,
    resolveDir: import.meta.dirname,
  },
  bundle: true,
  write: false,
  globalName: "probes",
});
const recorderScript = `(() => { ${outputFiles[0]?.text}; return probes.Recorder })()`;

/** Does what the browser's workers do, in a V8 context of this process. Trusted files only. */
export async function inspectInV8(
  lab: BundledLab,
  files: SourceFiles,
  options: Pick<InspectOptions, "only" | "watch"> & { readonly withoutProbes?: boolean },
): Promise<FinishedInspection> {
  const { only, watch, withoutProbes } = options;
  // With this limit, every iteration of a loop is reported. That is the browser's fuel.
  const manifest = { ...lab.manifest, rounds: 0, skipsLanguageHints: true };
  const compiled = withoutProbes
    ? { ...compile(files, manifest), sites: [] }
    : compileWithProbes(files, manifest, watch);
  if (!compiled.ok) throw new Error(`${watch?.site}: ${JSON.stringify(compiled.stop)}`);
  const { modules, sites } = compiled;

  const realm = createContext(constants.DONT_CONTEXTIFY);
  const RealmRecorder = runInContext(recorderScript, realm) as typeof Recorder;
  const api = runInContext(lab.bundle, realm) as GuestApi;
  const recorder = new RealmRecorder({ siteCount: sites.length, watch });
  let iterations = 0;
  for (const { id, path, code, imports } of modules) {
    const link = runInContext(code, realm, `student/${path}`) as (...given: unknown[]) => unknown;
    const factory = link(() => iterations++, recorder);
    api.define(id, factory, JSON.stringify(imports));
  }
  const start = { seed: 1, only };
  const builder = new ReportBuilder({ ...start, manifest, files, hidden: false, engine: "v8" });
  const observed = { ...api, start: (json: string) => api.start(json, recorder) };
  await pumpTests(withoutProbes ? api : observed, start, (json) => builder.add(json, 0));
  const recording = JSON.parse(JSON.stringify(recorder.finish())) as Recording;
  return { sites, ...recording, report: builder.finish({ fuel: 0, realMs: 0 }), iterations };
}
