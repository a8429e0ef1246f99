import { newNotFound } from "@reconcile/api";
import { scene } from "@/lib/contract/scene";
import { Store } from "../play/store";
import { collect } from "../solution/collect";
import { OwnerGraph } from "../solution/graph";
import type { Api } from "../starter/objects";
import { directApi } from "./shared/direct-api";
import { collector, itemsOf, server } from "./shared/places";

export default scene({
  layout: ["server cache", "collector collector"],
  places: { server, cache: { kind: "set", label: { en: "Graph", zh: "关系图" } }, collector },
  links: ["server > cache", "cache > collector", "collector - server"],
  controls: {
    asks: {
      label: { en: "The collector", zh: "回收器" },
      options: [
        { value: false, label: { en: "trusts its graph", zh: "相信关系图" } },
        { value: true, label: { en: "asks the server", zh: "询问服务端" } },
      ],
    },
  },
  async run({ show }, { asks }) {
    const store = new Store();
    const graph = new OwnerGraph();
    const web = store.create("ReplicaSet/web");
    const pod = store.create("Pod/pod", [web]);
    show(
      {
        en: "The ReplicaSet `web` is created, and then its pod.",
        zh: "先创建了 ReplicaSet `web`，然后是它的 Pod。",
      },
      { server: itemsOf("server", store.all()) },
    );
    graph.set(pod);
    const suspects = { note: { en: "web is missing", zh: "找不到 web" }, tone: "warn" } as const;
    show(
      {
        en: "The watch on pods is faster. In the graph, the pod has an owner that doesn't exist.",
        zh: "Pod 的 watch 更快。在关系图里，这个 Pod 的属主不存在。",
      },
      { cache: itemsOf("cache", [pod], "warn"), collector: suspects },
      { send: [{ from: "server", to: "cache", label: "ADDED pod" }] },
    );

    const api = directApi(store);

    const getOwner: Api["getOwner"] = async (dependent, reference) => {
      const owner = asks ? await api.getOwner(dependent, reference) : graph.get(reference.uid);
      if (!owner) throw newNotFound({ group: "apps", resource: "replicasets" }, reference.name);
      return owner;
    };

    await collect(pod, graph, { ...api, getOwner });
    const survives = store.find("Pod/pod") !== undefined;

    if (survives) {
      show(
        {
          en: "The collector reads `web` from the server. It exists, and has the UID in the reference.",
          zh: "回收器向服务端读取 `web`。它存在，UID 也与引用一致。",
        },
        { collector: { note: { en: "web exists", zh: "web 存在" }, tone: "ok" } },
        { send: [{ from: "collector", to: "server", label: "GET web" }] },
      );
    } else {
      show(
        { en: "The collector deletes the pod.", zh: "回收器删除了这个 Pod。" },
        { server: { items: itemsOf("server", store.all()), tone: "fail" } },
        { send: [{ from: "collector", to: "server", label: "DELETE pod", tone: "fail" }] },
      );
    }

    show(
      survives
        ? {
            en: "The owner's late event arrives. The collector asked the server first, so the pod is still there.",
            zh: "属主的事件终于到了。回收器先问过服务端，所以 Pod 还在。",
          }
        : {
            en: "The owner's late event arrives. The graph is right again, but a healthy pod is gone.",
            zh: "属主的事件终于到了。关系图恢复正确，可一个健康的 Pod 已经没了。",
          },
      { cache: itemsOf("cache", store.all()), collector: {} },
      { send: [{ from: "server", to: "cache", label: "ADDED web" }] },
    );
    return { survives };
  },
});
