import { scene } from "@/lib/contract/scene";
import { clusterIP, web1, web2, web3 } from "../behaviours/proxied-node";
import { ServiceNode } from "./shared/node";

const pods = [web1, web2, web3];

export default scene({
  layout: ["client load", "rule load"],
  phone: ["client rule", "load load"],
  places: {
    client: { kind: "process", label: "Pod shop" },
    rule: { kind: "set", label: { en: "Rule", zh: "规则" } },
    load: { kind: "chart", label: { en: "Requests per pod", zh: "各 Pod 收到的请求" } },
  },
  links: ["client > rule", "rule > load"],
  controls: {
    client: {
      label: { en: "The client", zh: "客户端" },
      options: [
        { value: "keeps", label: { en: "keeps one connection", zh: "复用一个连接" } },
        { value: "reconnects", label: { en: "connects each time", zh: "每次新建连接" } },
      ],
    },
  },
  run({ show }, { client }) {
    const node = new ServiceNode(pods);
    const keeps = client === "keeps";
    const requests = new Map([[web1.name, 0]]);

    const send = (count: number, connects = !keeps) => {
      for (let i = 0; i < count; i++) {
        const { pod } = node.fromPod(clusterIP, keeps ? 40_000 : undefined);
        requests.set(pod, (requests.get(pod) ?? 0) + 1);
      }
      const hop = (from: string, to: string) => ({ from, to, label: `×${count}` });
      // Only a new connection passes through the rule.
      return {
        send: connects ? [hop("client", "rule"), hop("rule", "load")] : [hop("client", "load")],
      };
    };

    const places = () => ({
      rule: node.targets(),
      load: [...requests].map(([id, value]) => ({ id, label: `${id}: ${value}`, value })),
    });

    node.setEndpoints([web1]);
    let sent = send(1, true);
    show(
      {
        en: "`web` has one pod, which gets the first request.",
        zh: "`web` 只有一个 Pod，第一个请求自然归它。",
      },
      places(),
      sent,
    );

    node.setEndpoints(pods);
    for (const { name } of pods) requests.set(name, 0);
    show(
      {
        en: "You scale to three, and kube-proxy updates the rule. We count from zero again.",
        zh: "扩容到三个，kube-proxy 更新了规则。我们从零开始重新计数。",
      },
      places(),
    );

    sent = send(30);
    show(
      keeps
        ? {
            en: "Thirty requests use the old connection. The kernel does not look at the rule.",
            zh: "30 个请求都走原来的连接，内核根本不查规则。",
          }
        : {
            en: "Thirty requests open thirty connections. For each, the rule picks a pod at random.",
            zh: "30 个请求新建了 30 个连接，每个连接都按规则随机选一个 Pod。",
          },
      places(),
      sent,
    );

    sent = send(60);
    show(
      keeps
        ? {
            en: "After 90 requests on the old connection, the new pods are still idle.",
            zh: "90 个请求都走了原来的连接，新 Pod 仍然闲着。",
          }
        : {
            en: "After 90 requests on new connections, each pod has roughly a third.",
            zh: "90 个请求各自新建连接，每个 Pod 大约各得三分之一。",
          },
      places(),
      sent,
    );
    return Object.fromEntries(requests);
  },
});
