/** Labs of commit 1eb3351 shared these helpers. tsconfig.json maps the paths of the test helpers to labs/world. */
import { build } from "esbuild";
import { expect, it } from "vitest";
import { root } from "@/scripts/root.mjs";

const released = {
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
