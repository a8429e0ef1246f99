import { scene, type Item } from "@/lib/contract/scene";
import { endpoint, headless, slice, zoneOf } from "../play/fixtures";
import type { RecordType } from "../solution/messages";
import { answer } from "../solution/zone";

const pods = slice(endpoint("10.244.1.2", true), endpoint("10.244.2.7", true));
const services = {
  ClusterIP: { spec: { clusterIP: "10.96.0.5" }, slices: [pods] },
  headless: headless(pods),
};

export default scene({
  layout: ["pod server api"],
  links: ["pod - server", "api > server"],
  places: {
    pod: { kind: "process", label: { en: "Pod's last response", zh: "Pod 收到的响应" } },
    server: { kind: "store", label: { en: "DNS server", zh: "DNS 服务器" } },
    api: { kind: "process", label: { en: "API server", zh: "API Server" } },
  },
  controls: {
    type: {
      label: { en: "The Service web", zh: "Service web" },
      options: ["ClusterIP", "headless"],
    },
  },
  run({ show }, { type }) {
    const ask = (name: string, record: RecordType, isSynced = true) => {
      const zone = zoneOf(isSynced ? { "shop/web": services[type] } : {}, {
        hasSynced: () => isSynced,
      });
      const { rcode, answers } = answer(
        { name: `${name}.shop.svc.cluster.local.`, type: record },
        zone,
      );
      const items: Item[] = [
        { label: rcode, tone: rcode === "NOERROR" ? "ok" : "fail", from: "server" },
        ...answers.map(({ data }) => ({ label: data, from: "server" })),
      ];
      const send = [{ from: "pod", to: "server", label: `${record} ${name}?` }];
      return [{ pod: items }, { send }] as const;
    };

    show(
      {
        en: "A DNS server has just started, with empty informers.",
        zh: "DNS 服务器刚刚启动，Informer 还是空的。",
      },
      { api: ["Service web", "EndpointSlice"] },
    );
    show(
      {
        en: "It can't know yet whether web exists, and says so.",
        zh: "它还不知道 web 是否存在，于是如实回答。",
      },
      ...ask("web", "A", false),
    );

    const copies = ["Service web", "EndpointSlice"].map((label) => ({
      label,
      id: `${label} copy`,
      from: "api",
    }));
    show({ en: "The first list arrives.", zh: "第一次 list 的结果到了。" }, { server: copies });

    show(
      type === "headless"
        ? {
            en: "Without a cluster IP, the name has the ready pods.",
            zh: "没有集群 IP，名字解析为各个就绪的 Pod。",
          }
        : { en: "The name has the Service's cluster IP.", zh: "名字解析为 Service 的集群 IP。" },
      ...ask("web", "A"),
    );

    show(
      { en: "web exists, but has no IPv6 address.", zh: "web 存在，但没有 IPv6 地址。" },
      ...ask("web", "AAAA"),
    );

    show(
      {
        en: "The misspelled name wbe doesn't exist at all, so the response is NXDOMAIN.",
        zh: "拼错的名字 wbe 根本不存在，所以响应是 NXDOMAIN。",
      },
      ...ask("wbe", "A"),
    );
  },
});
