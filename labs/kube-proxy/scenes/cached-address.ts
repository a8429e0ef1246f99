import { scene } from "@/lib/contract/scene";
import { clusterIP, web2, web3 } from "../behaviours/proxied-node";
import type { Backend } from "../behaviours/scene";
import { ServiceNode } from "./shared/node";

export default scene({
  layout: ["dns client pod"],
  phone: ["dns", "client", "pod"],
  places: {
    dns: { kind: "store", label: "DNS" },
    client: { kind: "process", label: "Pod shop" },
    pod: { kind: "set", label: { en: "Pods of web", zh: "web 的 Pod" } },
  },
  links: ["dns - client", "client > pod"],
  controls: {
    record: {
      label: { en: "DNS returns", zh: "DNS 返回" },
      options: [
        { value: "pod", label: { en: "the pod's address", zh: "Pod 的地址" } },
        { value: "service", label: { en: "a stable address", zh: "固定地址" } },
      ],
    },
  },
  run({ show }, { record }) {
    const node = new ServiceNode([web2, web3]);

    /** Makes this the only pod of the Service, and returns what DNS now answers. */
    const deploy = (pod: Backend): string => {
      node.setEndpoints([pod]);
      return record === "pod" ? pod.host.ip : clusterIP;
    };

    const cached = deploy(web2);
    const reaches = ({ host }: Backend): boolean =>
      (node.fromPod(cached).flow.endpoint?.ip ?? cached) === host.ip;
    const connect = (pod: Backend) => ({
      send: [{ from: "client", to: "pod", label: cached, lost: !reaches(pod) }],
    });

    show(
      {
        en: "`shop` wants to call `web`, which has one pod.",
        zh: "`shop` 要调用 `web`，它有一个 Pod。",
      },
      { dns: [cached], pod: [web2.host.ip] },
    );

    const cache = { items: [{ label: cached, from: "dns" }], note: { en: "cached", zh: "已缓存" } };
    show(
      {
        en: "It looks up the name once, and keeps the result.",
        zh: "它只解析一次，然后把结果缓存起来。",
      },
      { client: cache },
    );
    show(
      { en: "The connection works.", zh: "连接成功。" },
      { pod: { items: [web2.host.ip], tone: "ok" } },
      connect(web2),
    );

    show(
      {
        en: "A rolling update replaces the pod. The new one has another address.",
        zh: "滚动更新换掉了这个 Pod，新 Pod 的地址不一样。",
      },
      { dns: [deploy(web3)], pod: [{ label: web3.host.ip, tone: "new" }] },
    );

    const reached = reaches(web3);
    show(
      reached
        ? {
            en: "The cached address is still right, and now leads to the new pod.",
            zh: "缓存的地址依然有效，现在它通向新的 Pod。",
          }
        : {
            en: "DNS is up to date, but `shop` does not ask again. It calls a pod that is gone.",
            zh: "DNS 已经更新，`shop` 却没有再查，还在连那个已经不存在的 Pod。",
          },
      { client: { ...cache, tone: reached ? "ok" : "fail" } },
      connect(web3),
    );
    return { reached };
  },
});
