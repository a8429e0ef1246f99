import { scene, type Item } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import { ping, type Hop, type Way } from "@/labs/world/network/packet";
import { netnsOf, nodeObjects } from "../figure";
import { syncRoutes } from "../solution/node_routes";
import { PodNode } from "./shared/node";

const placeOf = ({ node, netns }: Hop): string => netns?.split("/").at(-1) ?? node;

/** Says why a packet takes one hop. */
function captionOf(from: Hop, to: Hop, ip: string, packet: Text): Text {
  const here = placeOf(from);
  const next = placeOf(to);
  if (from.netns !== undefined) {
    return {
      en: `${ip} is outside the subnet of \`${here}\`, so the packet takes the default route to ${next}.`,
      zh: `${ip} 不在 \`${here}\` 的子网里，包沿默认路由到达 ${next}。`,
    };
  }
  if (to.netns === undefined) {
    return {
      en: `${here} has a route for that range, and forwards the packet to ${next}.`,
      zh: `${here} 有通向这个地址段的路由，把包转发给 ${next}。`,
    };
  }
  return {
    en: `${ip} is in ${here}'s own range, so the bridge delivers the ${packet.en} to \`${next}\`.`,
    zh: `${ip} 在 ${here} 自己的地址段里，网桥把${packet.zh}交给 \`${next}\`。`,
  };
}

export default scene({
  layout: ["web db", "n1 n2"],
  phone: ["web db", "n1 n2"],
  places: {
    web: { kind: "process", label: "Pod web" },
    db: { kind: "process", label: "Pod db" },
    n1: { kind: "node", label: "n1" },
    n2: { kind: "node", label: "n2" },
  },
  links: ["web - n1", "n1 - n2", "n2 - db"],
  controls: {
    routes: {
      label: { en: "Routes", zh: "路由" },
      options: [
        { value: 1, label: { en: "only on n1", zh: "只有 n1 有" } },
        { value: 2, label: { en: "on both nodes", zh: "两个节点都有" } },
        { value: 0, label: { en: "none", zh: "都没有" } },
      ],
    },
  },
  async run({ show }, { routes }) {
    const n1 = new PodNode(1);
    const n2 = new PodNode(2);
    const web = await n1.start("web");
    const db = await n2.start("db");
    for (const node of [n1, n2].slice(0, routes))
      syncRoutes(node, ["10.244.0.0/16"], node.name, nodeObjects);
    const notes: Readonly<Record<string, string | Text>> = {
      web,
      db,
      n1: routeOf(n1),
      n2: routeOf(n2),
    };
    const places = (at: string, packet: Item) =>
      Object.fromEntries(
        Object.entries(notes).map(([id, note]) => [id, { note, items: id === at ? [packet] : [] }]),
      );

    /** Shows a packet's hops, and returns them as a line of text. */
    const follow = ({ hops, lost, at }: Way, id: string, label: Text): string => {
      for (const [i, hop] of hops.entries()) {
        const from = hops[i - 1];
        show(
          from
            ? captionOf(from, hop, at, label)
            : {
                en: `\`${placeOf(hop)}\` sends a ${label.en} to ${at}.`,
                zh: `\`${placeOf(hop)}\` 向 ${at} 发出${label.zh}。`,
              },
          places(placeOf(hop), { id, label }),
        );
      }
      const path = hops.map(placeOf);
      const last = path.at(-1) ?? "";
      if (lost) {
        show(
          {
            en: `${last} has no route to ${at}, so the ${label.en} is lost.`,
            zh: `${last} 没有通向 ${at} 的路由，${label.zh}丢失了。`,
          },
          places(last, { id, label, tone: "fail" }),
        );
      }
      return `${path.join(" > ")}${lost ? " (lost)" : ""}`;
    };

    const { request, reply } = ping([n1, n2], { node: "n1", netns: netnsOf("web") }, db);
    return {
      request: follow(request, "request", { en: "request", zh: "请求" }),
      reply: reply && follow(reply, "reply", { en: "reply", zh: "回包" }),
    };
  },
});

function routeOf(node: PodNode): string | Text {
  const route = node.routes().find(({ gw }) => gw !== undefined);
  return route ? `${route.dst} via ${route.gw}` : { en: "no route", zh: "没有路由" };
}
