import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import vm from "node:vm";
import { root } from "@/scripts/launcher/root.mjs";
import { ReportBuilder } from "../build-report";
import { compile } from "../compile";
import type { Engine } from "../engine/engine";
import { loadQuickJs } from "../engine/quickjs";
import { type GuestApi, type StartOptions } from "../harness/protocol";
import type { LabManifest } from "../../contract/lab";
import { toStackName } from "../../contract/module-ids";
import { bundleChild } from "../publish/bundle-child";
import { engineCode } from "../publish/engine-code";
import { gradeHere, publishLab } from "../publish/publish-lab";
import type { Report, SourceFiles } from "../../contract/report";
import { Rejections } from "../rejections";

export interface Built {
  readonly buildDir: string;
  readonly manifest: LabManifest;
  /** The reference solution's files. */
  readonly solution: SourceFiles;
  readonly engine: Engine;
  /** Grades in the server's engine, in this process. */
  grade(files: SourceFiles, seed?: number): Promise<Report>;
  /**
   * Runs the visible tests in a V8 context of this process, as a browser does. Trusted files only.
   */
  gradeInV8(files: SourceFiles, seed?: number): Promise<Report>;
  remove(): void;
}

/**
 * Publishes a fixture lab into a temporary folder.
 * @param child whether to build the server's child process too
 * @param fuel the fuel limit of a grade
 */
export async function buildFixture(
  id: "tiny" | "probe" | "schedules",
  { child = false, fuel = 100 } = {},
): Promise<Built> {
  const folder = path.join(import.meta.dirname, id);
  const buildDir = mkdtempSync(path.join(tmpdir(), "grader test "));
  const engineFor = await loadQuickJs(await engineCode(root));
  await publishLab({ root, folder, buildDir, engineFor });
  if (child) await bundleChild(root, buildDir);
  const read = (file: string) => readFileSync(path.join(buildDir, "labs", id, file), "utf8");
  const manifest = JSON.parse(read("manifest.json")) as LabManifest;
  const engine = await engineFor(read(manifest.bundles.full));
  const editable = manifest.files.filter((file) => !file.readonly);
  return {
    buildDir,
    manifest,
    engine,
    solution: Object.fromEntries(
      editable.map((file) => [
        file.path,
        readFileSync(path.join(folder, "solution", file.path), "utf8"),
      ]),
    ),
    // Endless loops use all their fuel, so a twentieth of the usual limit gives the same verdicts
    // sooner.
    grade: (files, seed = 1) =>
      gradeHere(engine, { ...manifest, fuel: { reference: 1, limit: fuel } }, files, seed),
    gradeInV8: (files, seed = 1) =>
      gradeInV8(manifest, read(manifest.bundles.visible), files, { seed }),
    remove: () => {
      rmSync(buildDir, { recursive: true, force: true });
    },
  };
}

/** Runs a bundle of visible tests in a fresh V8 context. Trusted files only. */
export async function gradeInV8(
  manifest: LabManifest,
  bundle: string,
  files: SourceFiles,
  start: StartOptions,
): Promise<Report> {
  const builder = new ReportBuilder({ ...start, manifest, files, hidden: false, engine: "v8" });
  const compiled = compile(files, manifest);
  const broken = compiled.ok ? {} : { stop: compiled.stop };
  if (compiled.modules.length === 0) return builder.finish({ ...broken, fuel: 0, realMs: 0 });
  // An ordinary global object, as in a worker. A contextified one cannot be frozen.
  const realm = vm.createContext(vm.constants.DONT_CONTEXTIFY);
  const api = vm.runInContext(bundle, realm) as GuestApi;
  for (const module of compiled.modules) {
    api.define(
      module.id,
      vm.runInContext(module.code, realm, toStackName(module.path)),
      JSON.stringify(module.imports),
    );
  }
  api.start(JSON.stringify(start));
  const rejections = new Rejections<Promise<unknown>, unknown>();
  const rejected = (reason: unknown, promise: Promise<unknown>) => {
    rejections.add(promise, reason);
  };
  const handled = (promise: Promise<unknown>) => {
    rejections.handled(promise);
  };
  process.on("unhandledRejection", rejected).on("rejectionHandled", handled);
  for (let json = ""; !json.includes('"type":"done"');) {
    await new Promise((resolve) => {
      setImmediate(resolve);
    });
    if (json === "[]") for (const reason of rejections.take()) api.rejected(reason);
    json = api.pump();
    if (json) builder.add(json, 0);
  }
  process.off("unhandledRejection", rejected).off("rejectionHandled", handled);
  const habits = compiled.habits.map(({ habit }) => habit);
  return builder.finish({ ...broken, habits, fuel: 0, realMs: 0 });
}
