import { expect, it } from "vitest";
import { Session } from "@/cluster/session/session";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";

const session = new Session({ kit: readClusterBundle(), drain, nodes: 2, addons: [] });

/** The commands' output, without the commands themselves. */
const run = async (...lines: string[]) =>
  (await session.play(lines)).replace(/^\$ .*\n/gm, "").trim();

/** Waits for the kubelet to try again, because a claim may not be bound at its first attempt. */
async function apply(...items: object[]): Promise<void> {
  session.shell.files.set("test.json", JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  expect(await run("kubectl apply -f test.json", "sleep 25")).not.toMatch(/error|invalid/i);
}

const object = (kind: string, name: string, spec: object, annotations?: object) => ({
  apiVersion: "v1",
  kind,
  metadata: { name, annotations },
  spec,
});
const size = { storage: "1Gi" };
const accessModes = ["ReadWriteMany"];

/** A PersistentVolume and its claim. */
const claimed = (name: string, source: object) => [
  object("PersistentVolume", name, {
    storageClassName: name,
    capacity: size,
    accessModes,
    ...source,
  }),
  object("PersistentVolumeClaim", name, {
    storageClassName: name,
    accessModes,
    resources: { requests: size },
  }),
];

/** Each volume is mounted at its name. */
const pod = (name: string, nodeName: string | undefined, volumes: Record<string, object>) =>
  object("Pod", name, {
    nodeName,
    volumes: Object.entries(volumes).map(([name, source]) => ({ name, ...source })),
    containers: [
      {
        name: "app",
        image: "nginx",
        volumeMounts: Object.keys(volumes).map((name) => ({ name, mountPath: `/${name}` })),
      },
    ],
  });
const claim = (claimName: string) => ({ persistentVolumeClaim: { claimName } });

it("mounts a hostPath from the disk of the pod's own node, directly and through a claim", async () => {
  await run("ssh n1 'mkdir -p /mnt/notes; echo hello > /mnt/notes/first'");
  const volumes = {
    claimed: claim("notes"),
    parent: { hostPath: { path: "/mnt/" } },
    file: { hostPath: { path: "/mnt/notes/first" } },
  };
  await apply(
    ...claimed("notes", { hostPath: { path: "/mnt/notes" } }),
    pod("one", "n1", volumes),
    pod("two", "n2", { claimed: volumes.claimed }),
  );
  expect(await run("kubectl exec one -- cat /claimed/first /parent/notes/first /file")).toBe(
    "hello\nhello\nhello",
  );
  await run(
    "kubectl exec one -- touch /claimed/second",
    "kubectl exec two -- touch /claimed/other",
  );
  expect(await run("ssh n1 ls /mnt/notes")).toBe("first\nsecond");
  expect(await run("kubectl exec two -- ls /claimed")).toBe("other");

  await run("ssh n2 reboot", "sleep 40");
  expect(await run("kubectl exec two -- ls /claimed")).toBe("other");
});

it("creates a missing path, and says so if Kubernetes would not", async () => {
  const hostPath = (path: string, type: string) => ({ hostPath: { path: `/new/${path}`, type } });
  const onN1 = { key: "kubernetes.io/hostname", operator: "In", values: ["n1"] };
  await apply(
    ...claimed("disk", {
      local: { path: "/new/disk" },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [onN1] }] } },
    }),
    pod("typed", "n1", {
      a: hostPath("directory", "DirectoryOrCreate"),
      b: hostPath("file", "FileOrCreate"),
      c: hostPath("socket", "Socket"),
      d: claim("disk"),
    }),
  );
  expect(await run("ssh n1 'for p in /new/*; do test -d $p && echo $p/ || echo $p; done'")).toBe(
    "/new/directory/\n/new/disk/\n/new/file\n/new/socket",
  );
  const events = await run("kubectl events --for pod/typed");
  expect(events.match(/\S+(?= was not on the node)/g)).toEqual(["/new/socket", "/new/disk"]);
});

it("shares an NFS export among all volumes that name it", async () => {
  const nfs = { server: "files.example", path: "/shared" };
  await apply(
    ...claimed("export", { nfs }),
    pod("writer", "n1", { data: claim("export") }),
    pod("reader", "n2", { same: { nfs }, other: { nfs: { ...nfs, path: "/other" } } }),
  );
  await run("kubectl exec writer -- touch /data/note");
  expect(await run("kubectl exec reader -- ls /same")).toBe("note");
  expect(await run("kubectl exec reader -- ls /other")).toBe("");
});

it("provisions a claim from the class in its older annotation, in place of the default class", async () => {
  const annotations = { "volume.beta.kubernetes.io/storage-class": "late" };
  await apply(
    {
      apiVersion: "storage.k8s.io/v1",
      kind: "StorageClass",
      metadata: { name: "late" },
      provisioner: "disks.csi.reconcile",
      volumeBindingMode: "WaitForFirstConsumer",
    },
    object(
      "PersistentVolumeClaim",
      "older",
      { accessModes: ["ReadWriteOnce"], resources: { requests: size } },
      annotations,
    ),
    pod("cassandra", undefined, { data: claim("older") }),
  );
  expect(await run("kubectl get pvc older -o 'jsonpath={.spec.storageClassName}'")).toBe("");
  expect(await run("kubectl get pv")).toMatch(/Bound +default\/older +late /);
  expect(await run("kubectl get pod cassandra")).toContain("Running");
});
