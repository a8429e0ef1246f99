import type { Node, NodeNetwork } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

const cluster = frozen(["10.244.0.0/16", "fd00:10:244::/48"]);

/** A node as the API server knows it. */
export function nodeOf(number: number, change: Partial<Node> = {}): Node {
  return {
    metadata: { name: `n${number}` },
    spec: { podCIDR: `10.244.${number}.0/24`, podCIDRs: [`10.244.${number}.0/24`] },
    status: {
      addresses: [
        { type: "Hostname", address: `n${number}` },
        { type: "InternalIP", address: `192.168.0.${number}` },
      ],
    },
    ...change,
  };
}

async function sync(t: Context, scene: Scene, self: string, nodes: readonly Node[]) {
  await scene.call(`${self}: syncRoutes for ${nodes.length} nodes`, async () =>
    t.student.node_routes.syncRoutes(scene.network(self), cluster, self, frozen(nodes)),
  );
}

/** The routes of a node through other machines. */
export const through = (scene: Scene, node = "n1") =>
  scene
    .network(node)
    .routes()
    .flatMap(({ dst, gw }) => (gw === undefined ? [] : [`${dst} via ${gw}`]));

export function routeTests(lab: Builder): void {
  lab.test(
    "routes.across",
    { en: "A pod reaches a pod on another node", zh: "Pod 能访问另一个节点上的 Pod" },
    async (t) => {
      const scene = new Scene(t, { nodes: 3 });
      await scene.pod("web", "n1");
      const db = await scene.pod("db", "n3");
      const nodes = [nodeOf(1), nodeOf(2), nodeOf(3)];
      for (const name of ["n1", "n2", "n3"]) await sync(t, scene, name, nodes);
      t.expect(scene.ping("web", db, "n1"), {
        en: 'A packet from the container "web" on node n1 should reach the container "db" on node n3, and the reply should come back. Each node needs a route to the pods of every other node',
        zh: "从 n1 上的 web 发出的数据包应能到达 n3 上的 db，回复也应能返回。每个节点都需要通向其他节点上 Pod 的路由",
      }).toBe("reached");
    },
  );

  lab.test(
    "routes.gone",
    { en: "The route to a node that has left is deleted", zh: "节点不在了，通向它的路由也要删除" },
    async (t) => {
      const scene = new Scene(t, { nodes: 3 });
      await scene.pod("web", "n1");
      scene.network().addRoute("0.0.0.0/0", "192.168.0.254");
      await sync(t, scene, "n1", [nodeOf(1), nodeOf(2), nodeOf(3)]);
      await sync(t, scene, "n1", [nodeOf(1), nodeOf(3)]);
      t.expect(through(scene), {
        en: "The node n2 has left the cluster, so n1 should lose its route to n2. The default route is not for pods, and should stay",
        zh: "节点 n2 已离开集群，n1 上通向它的路由应删除。默认路由与 Pod 无关，应保留",
      }).toEqual(["0.0.0.0/0 via 192.168.0.254", "10.244.3.0/24 via 192.168.0.3"]);
      t.expect(scene.ping("web", "10.244.1.1"), {
        en: 'The container "web" should still reach its own bridge. The route to 10.244.1.0/24 has no gateway because it serves this node\'s pods, so it must stay',
        zh: "web 应仍能访问本节点的网桥。10.244.1.0/24 那条没有网关的路由通向本节点的 Pod，必须保留",
      }).toBe("reached");
      const direct = scene.network().routes();
      t.expect(direct, {
        en: "The route from n1 to its own pods has no gw, so it should not be deleted",
        zh: "n1 通向本节点 Pod 的路由没有 gw，不应删除",
      }).toContain({ dst: "10.244.1.0/24", dev: "cni0" });
    },
  );

  lab.test(
    "routes.moved",
    {
      en: "When a node's address changes, so does the route",
      zh: "节点地址变化时，路由随之更新",
    },
    async (t) => {
      const scene = new Scene(t);
      const moved = nodeOf(2, {
        status: { addresses: [{ type: "InternalIP", address: "192.168.0.77" }] },
      });
      await sync(t, scene, "n1", [nodeOf(1), nodeOf(2)]);
      await sync(t, scene, "n1", [nodeOf(1), moved]);
      t.expect(through(scene), {
        en: "The address of the node n2 changed from 192.168.0.2 to 192.168.0.77, so the route on n1 should use the new gateway",
        zh: "n2 的地址从 192.168.0.2 变成了 192.168.0.77，n1 上的路由应改用新的网关",
      }).toEqual(["10.244.2.0/24 via 192.168.0.77"]);
    },
  );

  lab.test(
    "routes.quiet",
    { en: "Correct routes are left alone", zh: "正确的路由保持不变" },
    async (t) => {
      const scene = new Scene(t);
      const nodes = frozen([nodeOf(1), nodeOf(2), nodeOf(3)]);
      await sync(t, scene, "n1", nodes);
      const changes: string[] = [];
      const watched = new Proxy<NodeNetwork>(scene.network(), {
        get: (target, name) => {
          const method = name as keyof NodeNetwork;
          return (...args: unknown[]) => {
            if (/^(add|delete)/.test(method)) changes.push(`${method} ${String(args[0])}`);
            return (target[method] as (...args: unknown[]) => unknown)(...args);
          };
        },
      });
      await scene.call("n1: syncRoutes, again", async () =>
        t.student.node_routes.syncRoutes(watched, cluster, "n1", nodes),
      );
      t.expect(changes, {
        en: "The nodes have not changed, so a second syncRoutes should change nothing. Packets are lost while a route is deleted and added again",
        zh: "节点没有变化，第二次 syncRoutes 不应有任何改动。路由删除再添加的间隙里会丢包",
      }).toEqual([]);
    },
  );

  lab.test(
    "routes.both-families",
    {
      en: "Each pod range is routed through the node address of the same IP family",
      zh: "每个 Pod 网段的网关，都是对方节点上同一地址族的地址",
    },
    async (t) => {
      const scene = new Scene(t);
      const dual = nodeOf(2, {
        spec: { podCIDRs: ["10.244.2.0/24", "fd00:10:244:2::/64"] },
        status: {
          addresses: [
            { type: "ExternalIP", address: "203.0.113.2" },
            { type: "InternalIP", address: "192.168.0.2" },
            { type: "InternalIP", address: "fd00::2" },
          ],
        },
      });
      const fresh = nodeOf(3, { spec: {} });
      await sync(t, scene, "n1", [nodeOf(1), dual, fresh]);
      t.expect(through(scene), {
        en: "The node n2 has an IPv4 and an IPv6 range, so n1 should have one route for each. n3 is new and has no range yet",
        zh: "n2 有一个 IPv4 网段和一个 IPv6 网段，n1 上应各有一条路由。n3 刚加入，还没有网段",
      }).toEqual(["10.244.2.0/24 via 192.168.0.2", "fd00:10:244:2::/64 via fd00::2"]);
    },
  );

  lab.test(
    "routes.other-nodes",
    {
      en: "Every other node with a range and an address gets a route",
      zh: "其他节点只要有网段和地址，就都有路由",
    },
    async (t) => {
      const scene = new Scene(t);
      const nodes = [
        nodeOf(4, { status: { addresses: [{ type: "ExternalIP", address: "192.168.0.4" }] } }),
        nodeOf(5, { spec: {}, status: {} }),
        nodeOf(1),
        nodeOf(10),
        nodeOf(6, {
          metadata: { name: "n" },
          spec: { podCIDRs: ["fd00:10:244:6::/64", "10.244.6.0/24"] },
        }),
        nodeOf(7, {
          status: {
            addresses: ["fd00::7", "192.168.0.7"].map((address) => ({
              type: "InternalIP",
              address,
            })),
          },
        }),
      ];
      await sync(t, scene, "n1", nodes);
      t.expect(through(scene).sort(), {
        en: 'The node n1 should have a route for each range whose node has an InternalIP of the same family. n4 has no InternalIP, n5 has no range, and n7 lists its IPv6 address first. The node "n" has an IPv6 range and 10.244.6.0/24, but only an IPv4 address',
        zh: "只要网段所属的节点有同一地址族的 InternalIP，n1 上就应有对应的路由。n4 没有 InternalIP，n5 没有网段，n7 的 IPv6 地址排在前面；名为 n 的节点有一个 IPv6 网段和 10.244.6.0/24，却只有 IPv4 地址",
      }).toEqual([
        "10.244.10.0/24 via 192.168.0.10",
        "10.244.6.0/24 via 192.168.0.6",
        "10.244.7.0/24 via 192.168.0.7",
      ]);
    },
  );

  lab.test(
    "routes.stale",
    {
      en: "Every stale route in clusterCIDR is deleted, and none outside it",
      zh: "clusterCIDR 内过时的路由全部删除，范围之外的一条也不动",
    },
    async (t) => {
      const scene = new Scene(t);
      const foreign = [
        "10.24.0.0/16 via 192.168.0.9",
        "10.245.0.0/24 via 192.168.0.2",
        "::/0 via fd00::fe",
      ];
      const stale = [
        "10.244.2.0/24 via 192.168.0.20",
        "10.244.30.0/24 via 192.168.0.3",
        "10.244.3.0/25 via 192.168.0.3",
        "10.244.40.0/24 via 192.168.0.4",
        "10.244.1.0/24 via 192.168.0.9",
        "fd00:10:244:9::/64 via fd00::9",
      ];
      for (const route of [...foreign, ...stale]) {
        const [dst = "", gw = ""] = route.split(" via ");
        scene.network().addRoute(dst, gw);
      }
      await sync(t, scene, "n1", [nodeOf(1), nodeOf(2), nodeOf(3), nodeOf(40)]);
      t.expect(through(scene).sort(), {
        en: `The nodes are n1, n2, n3 and n40, and clusterCIDR is ${cluster.join(", ")}. syncRoutes should delete the stale routes inside clusterCIDR, and keep all routes outside it. Before the sync, n1 had ${[...foreign, ...stale].join(", ")}`,
        zh: `节点是 n1、n2、n3 和 n40，clusterCIDR 是 ${cluster.join("、")}。syncRoutes 应删除 clusterCIDR 内过时的路由，并保留范围之外的路由。同步前 n1 的路由是 ${[...foreign, ...stale].join("、")}`,
      }).toEqual(
        [
          ...foreign,
          "10.244.2.0/24 via 192.168.0.2",
          "10.244.3.0/24 via 192.168.0.3",
          "10.244.40.0/24 via 192.168.0.40",
        ].sort(),
      );
    },
  );
}
