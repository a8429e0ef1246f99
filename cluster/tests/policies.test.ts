import { beforeAll, describe, expect, it } from "vitest";
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  ResourceQuota,
  Secret,
} from "@reconcile/api";
import { HttpClient } from "@/labs/world/http/client";
import { decodeBase64 } from "@/cluster/basics/serializer/base64";
import { admin } from "@/cluster/kubernetes/cluster";
import { workloadRig, type WorkloadRig } from "./helpers/workloads";

let rig: WorkloadRig;
beforeAll(async () => void (rig = await workloadRig()));

const containers = [{ name: "app", image: "web:1" }];

it("admits exactly as many simultaneous pods as a quota has room for, and gets the room back", async () => {
  const { api, sim } = rig;
  await api("namespaces", null).create("tight", {});
  const pods = api<Pod>("pods", "tight");
  const quotas = api<ResourceQuota>("resourcequotas", "tight");
  await quotas.create("three", { spec: { hard: { pods: "3" } } });
  await sim.advance(1_000);
  const create = () =>
    pods.client.create({ metadata: { generateName: "web-" }, spec: { containers } });
  const outcomes = await sim.drive(() => Promise.allSettled(Array.from({ length: 10 }, create)));
  expect(outcomes.flatMap((one) => (one.status === "rejected" ? one.reason.message : []))).toEqual(
    Array(7).fill(expect.stringContaining("exceeded quota: three")),
  );
  await pods.delete((await pods.list())[0]!.metadata!.name!);
  await sim.advance(5_000);
  await expect(
    pods.create((await pods.list())[0]!.metadata!.name!, { spec: { containers } }),
  ).rejects.toThrow("already exists");
  await sim.advance(2_000);
  expect((await quotas.get("three")).status?.used).toEqual({ pods: "2" });
});

describe("a ServiceAccount's token", () => {
  let http: HttpClient;
  beforeAll(async () => {
    rig.sim.spawn("curl", (cap) => {
      http = new HttpClient(cap, "apiserver");
      return { start() {}, onMessage: (from, message) => void http.onMessage(from, message) };
    });
    await rig.api("serviceaccounts").create("robot", {});
    await rig.api("rbac.authorization.k8s.io/rolebindings").create("robot", {
      roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "view" },
      subjects: [{ kind: "ServiceAccount", name: "robot", namespace: "default" }],
    });
  });
  const send = (method: string, path: string, headers: Record<string, string>, body?: string) =>
    rig.sim.drive(() =>
      http.roundTrip({
        method,
        url: `/api/v1/namespaces/default/${path}`,
        headers,
        body,
        peer: admin,
      }),
    );
  const statusOf = async (path: string, token: string) =>
    (await send("GET", path, { authorization: `Bearer ${token}` })).status;
  async function issue(spec: object): Promise<string> {
    const { body } = await send(
      "POST",
      "serviceaccounts/robot/token",
      { "content-type": "application/json" },
      JSON.stringify({ spec }),
    );
    return JSON.parse(body as string).status.token;
  }

  it("has the account's permissions, unless it is edited or meant for somebody else", async () => {
    const token = await issue({});
    expect([await statusOf("pods", token), await statusOf("secrets", token)]).toEqual([200, 403]);
    expect(await statusOf("pods", token.replace(/\.eyJ/, ".eyK"))).toBe(401);
    expect(await statusOf("pods", await issue({ audiences: ["vault"] }))).toBe(401);
  });

  it("is put into a legacy Secret, and stops working when the account is deleted", async () => {
    const { api, sim } = rig;
    const secrets = api<Secret>("secrets");
    const metadata = {
      name: "robot",
      annotations: { "kubernetes.io/service-account.name": "robot" },
    };
    await secrets.create("", { metadata, type: "kubernetes.io/service-account-token" });
    await sim.advance(1_000);
    const tokens = [decodeBase64((await secrets.get("robot")).data!.token!)!, await issue({})];
    expect(await statusOf("pods", tokens[0]!)).toBe(200);
    await api("serviceaccounts").delete("robot");
    await sim.advance(1_000);
    for (const token of tokens) expect(await statusOf("pods", token)).toBe(401);
    expect(await secrets.list()).toEqual([]);
  });
});

it("binds a waiting claim to the local volume on its pod's node, and protects both while the pod runs", async () => {
  const { api, sim } = rig;
  const volumes = api<PersistentVolume>("persistentvolumes", null);
  const claims = api<PersistentVolumeClaim>("persistentvolumeclaims");
  await api("storage.k8s.io/storageclasses", null).create("local", {
    provisioner: "kubernetes.io/no-provisioner",
    volumeBindingMode: "WaitForFirstConsumer",
  });
  const common = { storageClassName: "local", accessModes: ["ReadWriteOnce"] };
  for (const node of ["n1", "n2"]) {
    const matchExpressions = [{ key: "kubernetes.io/hostname", operator: "In", values: [node] }];
    const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
    await volumes.create(`on-${node}`, {
      spec: { ...common, capacity: { storage: "1Gi" }, local: { path: "/mnt" }, nodeAffinity },
    });
  }
  await claims.create("data", { spec: { ...common, resources: { requests: { storage: "1Gi" } } } });
  const phases = async () => (
    await sim.advance(5_000),
    (await volumes.list()).map(({ status }) => status?.phase)
  );
  expect(await phases()).toEqual(["Available", "Available"]);
  await api("pods").create("db", {
    spec: {
      containers,
      nodeSelector: { "kubernetes.io/hostname": "n2" },
      volumes: [{ name: "data", persistentVolumeClaim: { claimName: "data" } }],
    },
  });
  expect(await phases()).toEqual(["Available", "Bound"]);
  // The kubelet's first attempt may have come before the binding.
  await sim.advance(15_000);
  expect((await api<Pod>("pods").get("db")).status?.phase).toBe("Running");
  await claims.delete("data");
  await volumes.delete("on-n2");
  expect([await phases(), (await claims.list()).length]).toEqual([["Available", "Bound"], 1]);
  await api("pods").delete("db");
  expect([await phases(), await claims.list()]).toEqual([["Available"], []]);
});
