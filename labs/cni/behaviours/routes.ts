import type { Node, NodeNetwork } from "@reconcile/api";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

const cluster = ["10.244.0.0/16", "fd00:10:244::/48"];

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
    t.student.node_routes.syncRoutes(scene.network(self), cluster, self, nodes),
  );
}

/** The routes of a node through other machines. */
const through = (scene: Scene, node = "n1") =>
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
        en: "A packet from web on n1 to db on n3, and the reply. Each node has to know the way to the pods of all others",
        zh: "从 n1 上的 web 发往 n3 上的 db 的数据包，以及它的回复。每个节点都要知道通向其他节点上 Pod 的路",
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
        en: "The routes of n1 through other machines after n2 has left the cluster. The default route is not for pods, so it is not yours",
        zh: "n2 离开集群之后，n1 上经过其他机器的路由。默认路由不是给 Pod 用的，不归你管",
      }).toEqual(["0.0.0.0/0 via 192.168.0.254", "10.244.3.0/24 via 192.168.0.3"]);
      t.expect(scene.ping("web", "10.244.1.1"), {
        en: "A packet from web to its own bridge. The route to 10.244.1.0/24 without a gateway is the one to this node's pods",
        zh: "从 web 发往本节点网桥的数据包。10.244.1.0/24 那条没有网关的路由，通向本节点的 Pod",
      }).toBe("reached");
      const direct = scene.network().routes();
      t.expect(direct, {
        en: "The routes of n1 afterwards. The one to its own pods has no gw, so it must stay",
        zh: "之后 n1 的路由。通向本节点 Pod 的那条没有 gw，必须保留",
      }).toContain({ dst: "10.244.1.0/24", dev: "cni0" });
    },
  );

  lab.test(
    "routes.moved",
    {
      en: "When a node's address changes, so does the route",
      zh: "节点换了地址回来，路由也跟着改",
    },
    async (t) => {
      const scene = new Scene(t);
      const moved = nodeOf(2, {
        status: { addresses: [{ type: "InternalIP", address: "192.168.0.77" }] },
      });
      await sync(t, scene, "n1", [nodeOf(1), nodeOf(2)]);
      await sync(t, scene, "n1", [nodeOf(1), moved]);
      t.expect(through(scene), {
        en: "The routes of n1 after n2 has changed its address from 192.168.0.2 to 192.168.0.77",
        zh: "n2 的地址从 192.168.0.2 变成 192.168.0.77 之后，n1 的路由",
      }).toEqual(["10.244.2.0/24 via 192.168.0.77"]);
    },
  );

  lab.test(
    "routes.quiet",
    { en: "Correct routes are left alone", zh: "正确的路由不去动它" },
    async (t) => {
      const scene = new Scene(t);
      const nodes = [nodeOf(1), nodeOf(2), nodeOf(3)];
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
        en: "What a second syncRoutes for the same nodes changes. While a route is deleted and added again, packets get lost",
        zh: "节点没有变化，第二次 syncRoutes 改动了什么。路由删除再添加的间隙里会丢包",
      }).toEqual([]);
    },
  );

  lab.test(
    "routes.both-families",
    {
      en: "Each range of a node leads to its address of the same family",
      zh: "节点的每个范围都通向同一协议族的地址",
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
        en: "The routes of n1 to n2, which has an IPv4 and an IPv6 range. n3 is new and has no range yet",
        zh: "n1 通向 n2 的路由，n2 有一个 IPv4 范围和一个 IPv6 范围。n3 刚加入，还没有分到范围",
      }).toEqual(["10.244.2.0/24 via 192.168.0.2", "fd00:10:244:2::/64 via fd00::2"]);
    },
  );

  lab.test(
    "routes.other-nodes",
    {
      en: "Every other node with a range and an address gets a route",
      zh: "其他节点只要有范围和地址，就都有路由",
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
        en: "The routes of n1, which has no pod yet. n4 has no InternalIP, n5 has no range, and n10 is ordinary. The node named n has an IPv6 range and 10.244.6.0/24, but only an IPv4 address. n7 lists its IPv6 address first",
        zh: "n1（还没有 Pod）的路由。n4 没有 InternalIP，n5 没有范围，n10 是普通节点；名为 n 的节点有一个 IPv6 范围和 10.244.6.0/24，却只有 IPv4 地址；n7 的 IPv6 地址排在前面",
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
        en: `The routes of n1 after a sync for n1, n2, n3 and n40. clusterCIDR is ${cluster.join(", ")}. Before, it had ${[...foreign, ...stale].join(", ")}`,
        zh: `节点是 n1、n2、n3 和 n40，同步之后 n1 的路由。clusterCIDR 是 ${cluster.join("、")}。同步之前的路由：${[...foreign, ...stale].join("、")}`,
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
