/** Tests the node features that are used by the tasks in Kubernetes' documentation. */
import { expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { playable } from "@/scripts/shared/missions/testing";
import { variantOf } from "@/lib/contract/mission-variant";
import { Session } from "@/cluster/session/session";

const kit = readClusterBundle();
const session = new Session({ kit, drain, nodes: 1, addons: [] });

/** The commands' output, without the commands themselves. */
const run = async (...lines: string[]) =>
  (await session.play(lines)).replace(/^\$ .*\n/gm, "").trim();
const read = (object: string, path: string) => run(`kubectl get ${object} -o 'jsonpath={${path}}'`);

async function start(name: string, container: object, spec: object = {}): Promise<void> {
  const containers = [{ name: "app", image: "busybox", ...container }];
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name }, spec: { containers, ...spec } };
  session.shell.files.set("pod.json", JSON.stringify(pod));
  expect(await run("kubectl create -f pod.json", "sleep 5")).toBe(`pod/${name} created`);
}
const script = (text: string) => ({ command: ["sh", "-c", text] });

it("reports one version, that of Kubernetes 1.34", async () => {
  const version = await read("node n1", ".status.nodeInfo.kubeletVersion");
  expect(version).toMatch(/^v1\.34\.\d+$/);
  expect(await run("kubectl get nodes")).toContain(version);
  // A suffix after a hyphen would be a prerelease, which a chart's `kubeVersion: ">=1.30.0"` excludes.
  expect(await run("kubectl version")).toBe(
    `Client Version: ${version}\nServer Version: ${version}+reconcile`,
  );
});

it("reports a container's termination message, also after a restart", async () => {
  await start("last-words", {
    ...script("echo Sleep expired > /dev/termination-log"),
    securityContext: { readOnlyRootFilesystem: true },
  });
  await run("sleep 5");
  const last = ".status.containerStatuses[0].lastState.terminated";
  expect(await read("pod last-words", `${last}.message`)).toBe("Sleep expired");
  expect(await read("pod last-words", `${last}.exitCode`)).toBe("0");
  expect(await run("kubectl describe pod last-words")).toContain("Sleep expired");
});

it("takes the message from another path, or from the log of a container that failed", async () => {
  const terminationMessagePolicy = "FallbackToLogsOnError";
  const initContainers = [
    { ...script("echo ready > /tmp/note"), terminationMessagePath: "/tmp/note" },
    { ...script("echo fine"), terminationMessagePolicy },
  ].map((one, i) => ({ name: `init-${i}`, image: "busybox", ...one }));
  const failing = { ...script("seq 100; exit 1"), terminationMessagePolicy };
  await start("fallback", failing, { initContainers, restartPolicy: "Never" });
  const message = (list: string) => read("pod fallback", `.status.${list}[*].state..message`);
  expect(await message("initContainerStatuses")).toBe("ready");
  expect((await message("containerStatuses")).split("\n")).toEqual(
    Array.from({ length: 80 }, (_, i) => String(21 + i)),
  );
});

it("probes the image that a pod has now, at the pod's address", async () => {
  const readinessProbe = { httpGet: { port: 8080 }, periodSeconds: 1 };
  await start("mended", { image: "guestbook:typo", readinessProbe });
  await run("kubectl set image pod mended app=guestbook:1.0", "sleep 20");
  expect(await run("kubectl get pod mended")).toContain("1/1");
  const address = await read("pod mended", ".status.podIP");
  expect(await run("kubectl events --for pod/mended")).toContain(
    `Get "http://${address}:8080/": dial tcp ${address}:8080: connect: connection refused`,
  );
});

it("offers an extended resource for as long as it is in the node's capacity", async () => {
  const advertise = (amount: string) =>
    run(
      `kubectl patch node n1 --subresource=status -p '{"status":{"capacity":{"example.com/dongle":${amount}}}}'`,
      "sleep 15",
    );
  await start("dongle", { resources: { limits: { "example.com/dongle": "3" } } });
  await advertise('"4"');
  expect(await read("pod dongle", ".status.phase")).toBe("Running");
  await advertise("null");
  expect(await read("node n1", ".status.allocatable")).not.toContain("dongle");
});

it("gives an ephemeral volume a disk of the default class, from which nginx serves its pages", async () => {
  const spec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
  await start(
    "site",
    {
      image: "nginx-slim:0.24",
      volumeMounts: [{ name: "www", mountPath: "/usr/share/nginx/html" }],
    },
    { volumes: [{ name: "www", ephemeral: { volumeClaimTemplate: { spec } } }] },
  );
  await run("sleep 15");
  expect(await run("kubectl get pvc site-www")).toMatch(/Bound .* disks/);
  expect(await read("node n1", ".status.volumesInUse")).toContain("disks.csi.reconcile");
  await run("kubectl exec site -- sh -c 'hostname > /usr/share/nginx/html/index.html'");
  expect(await run("kubectl exec site -- curl -s http://localhost/")).toBe("site");
  await run("kubectl delete pod site", "sleep 20");
  expect(await run("kubectl get pvc,pv")).toContain("No resources found");
});

it("has no default class in a mission, unless the mission asks for one", async () => {
  const variant = variantOf((await playable("restore-stays-pending")).mission, 1);
  const classes = (more: object) =>
    new Session({
      kit,
      drain,
      mission: { ...variant, stages: [], cluster: { ...variant.cluster, ...more } },
    }).play(["kubectl get storageclass disks"]);
  expect(await classes({})).toMatch(/^disks +disks\.csi/m);
  expect(await classes({ defaultStorageClass: true })).toMatch(/^disks \(default\)/m);
});
