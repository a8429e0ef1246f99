// What the recorded cases cannot show, because it needs nodes or differs from Kubernetes on purpose.
import { beforeAll, expect, it } from "vitest";
import type { Lease, Pod } from "@reconcile/api";
import { Session } from "@/cluster/session/session";
import { servedKinds } from "@/cluster/kubernetes/apiserver/registry/kinds";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";

let session: Session;
beforeAll(async () => {
  session = new Session({ kit: readClusterBundle(), drain, nodes: 1 });
  await session.tick(0);
});

async function send<T>(
  method: string,
  url: string,
  sent?: object,
  headers: Record<string, string> = {},
) {
  const { live } = session;
  const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
  const response = await live.sim.drive(() =>
    live.roundTrip({
      method,
      url,
      headers: { "content-type": type, ...headers },
      body: JSON.stringify(sent),
    }),
  );
  return {
    status: response.status,
    warning: response.headers.warning,
    body: JSON.parse(response.body as string) as T,
  };
}

const pods = "/api/v1/namespaces/default/pods";
const pod = (name: string) => ({
  metadata: { name },
  spec: { containers: [{ name, image: "nginx:1.27" }] },
});

it("lists every kind as a table", async () => {
  for (const { strategy } of servedKinds) {
    const { group, resource } = strategy.resource;
    const url = `${group ? `/apis/${group}` : "/api"}/${strategy.version}/${resource}`;
    const { body } = await send("GET", url, undefined, {
      accept: "application/json;as=Table;v=v1;g=meta.k8s.io",
    });
    expect(body, url).toMatchObject({ kind: "Table" });
  }
});

it("writes a node's lease with microseconds", async () => {
  await session.live.sim.advance(11_000);
  const { body } = await send<{ items: Lease[] }>(
    "GET",
    "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases",
  );
  expect(body.items[0]?.spec?.renewTime).toMatch(/:\d\d\.\d{6}Z$/);
});

it("deletes a new object at once if its owner doesn't exist", async () => {
  const configMaps = "/api/v1/namespaces/default/configmaps";
  const owner = { apiVersion: "apps/v1", kind: "ReplicaSet", name: "web", uid: "elsewhere" };
  const copy = { metadata: { name: "copy", ownerReferences: [owner] } };
  expect((await send("POST", configMaps, copy)).status).toBe(201);
  await session.live.sim.advance(1_000);
  expect((await send("GET", `${configMaps}/copy`)).status).toBe(404);
});

it("keeps the QoS class of a running pod, and warns that an ephemeral container can't target processes", async () => {
  expect((await send("POST", pods, pod("web"))).warning).toBeUndefined();
  await session.live.sim.advance(10_000);
  const { body, warning } = await send<Pod>("PATCH", `${pods}/web/ephemeralcontainers`, {
    spec: {
      ephemeralContainers: [{ name: "debugger", image: "busybox", targetContainerName: "web" }],
    },
  });
  expect(body.status).toMatchObject({ phase: "Running", qosClass: "BestEffort" });
  expect(warning).toContain("targetContainerName is not simulated");
});

it("gives pods the default priority class, of which there is only one", async () => {
  const classes = "/apis/scheduling.k8s.io/v1/priorityclasses";
  await send("POST", classes, { metadata: { name: "usual" }, value: 10, globalDefault: true });
  await session.live.sim.advance(1_000);
  expect((await send<Pod>("POST", pods, pod("plain"))).body.spec).toMatchObject({
    priority: 10,
    priorityClassName: "usual",
  });
  expect(
    (await send("POST", classes, { metadata: { name: "other" }, value: 20, globalDefault: true }))
      .status,
  ).toBe(403);
});

it("warns of a kind that is only stored, and collects it as garbage", async () => {
  const classes = "/apis/node.k8s.io/v1/runtimeclasses";
  const ownerReferences = [{ apiVersion: "v1", kind: "Node", name: "gone", uid: "1" }];
  const { warning } = await send("POST", classes, {
    metadata: { name: "gvisor", ownerReferences },
    handler: "runsc",
  });
  expect(warning).toContain("RuntimeClass is stored but not simulated");
  await session.live.sim.advance(35_000);
  expect((await send("GET", `${classes}/gvisor`)).status).toBe(404);
});
