/**
 * Courses may use every import that a release offered. released-imports.json lists the documented
 * modules, and the names that the built-in lessons import, because `override` copies their files.
 * Nothing leaves that list, and lint keeps new lessons to the documented modules.
 * tsconfig.paths.json maps the paths that have moved.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { build } from "esbuild";
import { expect, it } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import { loadReleasedImports, releasedImports } from "../helpers/released-imports";

it("has every value that a release exported", async () => {
  const values = Object.entries(await loadReleasedImports(root, "checkout"));
  expect(values).toHaveLength(1116);
  expect(values.filter(([, value]) => value === undefined)).toEqual([]);
});

it("has every type that a release exported", () => {
  const folder = mkdtempSync(path.join(root, "build", "released-imports-"));
  const config = {
    extends: path.join(root, "tsconfig.json"),
    compilerOptions: { incremental: false },
    // Next declares the types of the style sheets that figures import.
    include: ["imports.ts", path.join(root, "node_modules/next/types/global.d.ts")],
    exclude: [],
  };
  writeFileSync(path.join(folder, "tsconfig.json"), JSON.stringify(config));
  writeFileSync(path.join(folder, "imports.ts"), releasedImports("checkout"));
  const tsc = path.join(root, "node_modules", "typescript7", "bin", "tsc");
  const { stdout, status } = spawnSync(process.execPath, [tsc, "-p", folder], { encoding: "utf8" });
  rmSync(folder, { recursive: true });
  expect({ stdout, status }).toEqual({ stdout: "", status: 0 });
});

const released = {
  "capstone/live/recording": "replay",
  "capstone/live/session": "Session",
  "capstone/shell/shell": "Shell",
  "cluster/processes/api-server-process": "ApiServerProcess",
  "rest-client/in-cluster/client": "RESTClusterClient",
  "cluster/etcd/etcd-connection": "RemoteEtcd",
  "cluster/etcd/etcd-process": "EtcdProcess",
  "informer/behaviours/api-server": "ApiServer, expired, tooManyRequests, unavailable",
  "informer/behaviours/faults": "faultScenario",
  "informer/behaviours/handler": "Recorder",
  "informer/behaviours/pods":
    "keyOfName, nameOf, pod, show, showAll, showDelta, showDeltas, versionOf",
  "informer/behaviours/scene": "Scene",
  "informer/behaviours/storage": "Storage",
  "informer/observe": "informerStateJson, observeInformer",
  "scheduler/behaviours/manifests": "container, hostKey, node, pod, selects, zoneKey",
};

const figureHelpers = {
  "app/figures/settled": "settled",
  "lib/ui/figures/http-frame": "frameLabel",
  "lib/ui/figures/select": "Select",
};

it.each([
  ...Object.entries(released).map(([file, names]) => [`labs/${file}`, names]),
  ...Object.entries(figureHelpers),
])("a lab can still import @/%s", async (file, names) => {
  const contents = `export { ${names} } from "@/${file}";`;
  const { errors } = await build({
    stdin: { contents, resolveDir: root },
    bundle: true,
    write: false,
    outdir: "unused",
    logLevel: "silent",
  });
  expect(errors).toEqual([]);
});
