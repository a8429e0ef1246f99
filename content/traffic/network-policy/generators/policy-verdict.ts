import {
  app,
  namespaces,
  newPod,
  newPolicy,
  nodeOf,
  podsOf,
} from "@/labs/network-policy/public/generators";
import { rulesFor } from "@/labs/network-policy/solution/agent";
import { isolatingPolicies } from "@/labs/network-policy/solution/compile";
import { allows } from "@/labs/network-policy/solution/firewall";
import {
  addressOf,
  directions,
  nameOf,
  type Direction,
} from "@/labs/network-policy/solution/objects";
import { generator } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const apps = ["web", "api", "db"];
const pods = apps.map((name, i) =>
  newPod(`shop/${name}`, `10.0.${1 + (i % 2)}.${i + 1}`, { app: name }),
);

function ruleText(direction: Direction, peer: string | undefined): Text {
  if (!peer) return { en: "No rules", zh: "没有规则" };
  return direction === "Ingress"
    ? { en: `From app=${peer}`, zh: `来自 app=${peer}` }
    : { en: `To app=${peer}`, zh: `发往 app=${peer}` };
}

export default generator({
  title: { en: "Which end forbids a connection", zh: "哪一端禁止了连接" },
  section: "egress",
  variants: ["open", "Egress", "Ingress", "both"],
  draw(random, variant) {
    const rows = ["a", "b", "c"].map((name) => {
      const selected = random.pick([...apps, undefined]);
      const peer = random.pick([...apps.filter((one) => one !== selected), undefined]);
      return { name, selected, peer, direction: random.pick(directions) };
    });
    const policies = rows.map(({ name, selected, peer, direction }) => {
      const peers = peer ? [[podsOf(peer)]] : [];
      const spec =
        direction === "Ingress"
          ? { ingress: peers.map((from) => ({ from })) }
          : { egress: peers.map((to) => ({ to })) };
      return newPolicy(`shop/${name}`, selected ? app(selected) : {}, spec);
    });

    const client = random.pick(pods);
    const server = random.pick(pods.filter((pod) => pod !== client));
    const packet = { from: addressOf(client), to: addressOf(server), protocol: "TCP", port: 80 };

    const drops = directions.filter((direction) => {
      const node = nodeOf(direction === "Egress" ? packet.from : packet.to);
      return !allows(rulesFor(node, { pods, namespaces, policies }), direction, packet);
    });
    const answer = drops.length === 2 ? "both" : (drops[0] ?? "open");
    const egress = isolatingPolicies(client, "Egress", policies).map(nameOf);
    const ingress = isolatingPolicies(server, "Ingress", policies).map(nameOf);
    if (answer !== variant || egress.length + ingress.length < 2) return undefined;

    function endText(pod: string, direction: Direction, names: string[]): Text {
      const [en, zh] = direction === "Egress" ? ["egress", "出站"] : ["ingress", "入站"];
      if (names.length === 0) {
        return {
          en: `No policy isolates ${pod} for ${en}.`,
          zh: `没有策略隔离 ${pod} 的${zh}方向。`,
        };
      }
      const isDropped = drops.includes(direction);
      return {
        en: `${pod} is isolated for ${en} by ${names.join(" and ")}, and ${isDropped ? "no rule there allows the connection" : "a rule there allows the connection, which is enough"}.`,
        zh: `${pod} 的${zh}方向被 ${names.join("、")} 隔离，${isDropped ? "其中没有规则放行这条连接" : "其中有一条规则放行这条连接，这就够了"}。`,
      };
    }

    const from = nameOf(client);
    const to = nameOf(server);
    const ends = [endText(from, "Egress", egress), endText(to, "Ingress", ingress)];
    const reason = {
      en: ends.map(({ en }) => en).join(" "),
      zh: ends.map(({ zh }) => zh).join(""),
    };

    return {
      given: [
        {
          en: "One namespace has the pods `web`, `api` and `db`. Each has its name as the label `app`.",
          zh: "同一个命名空间里有 `web`、`api` 和 `db` 三个 Pod，标签 `app` 的值就是各自的名字。",
        },
        {
          caption: { en: "Its NetworkPolicies", zh: "其中的 NetworkPolicy" },
          columns: [
            { en: "Policy", zh: "策略" },
            { en: "Selects", zh: "选中" },
            "policyTypes",
            { en: "Rule", zh: "规则" },
          ],
          rows: rows.map(({ name, selected, peer, direction }) => [
            name,
            selected ? `app=${selected}` : { en: "All pods", zh: "所有 Pod" },
            direction,
            ruleText(direction, peer),
          ]),
        },
      ],
      prompt: {
        en: `\`${from}\` connects to the IP address of \`${to}\`. Which end forbids that?`,
        zh: `\`${from}\` 连接 \`${to}\` 的 IP 地址。哪一端不允许这条连接？`,
      },
      answer,
      keepOrder: true,
      options: [
        {
          value: "Egress",
          reason,
          text: { en: `Only the egress of ${from}`, zh: `只有 ${from} 的出站` },
        },
        {
          value: "Ingress",
          reason,
          text: { en: `Only the ingress of ${to}`, zh: `只有 ${to} 的入站` },
        },
        { value: "both", reason, text: { en: "Both ends", zh: "两端都不允许" } },
        {
          value: "open",
          reason,
          text: { en: "Neither, so the connection succeeds", zh: "两端都允许，连接成功" },
        },
      ],
    };
  },
});
