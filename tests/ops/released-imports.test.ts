/** Labs of commit 1eb3351 shared these test helpers. tsconfig.json maps their paths to labs/world. */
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

it.each(Object.entries(released))("a lab can still import @/labs/%s", async (file, names) => {
  const contents = `export { ${names} } from "@/labs/${file}";`;
  const { errors } = await build({
    stdin: { contents, resolveDir: root },
    bundle: true,
    write: false,
    logLevel: "silent",
  });
  expect(errors).toEqual([]);
});
