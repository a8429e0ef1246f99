import type { KubernetesObject } from "@reconcile/api";
import { scene } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import { Store } from "../play/store";
import { changePods, Expectations } from "../solution/expectations";
import { itemsOf, server } from "./shared/places";

export default scene({
  layout: ["server cache", "controller controller"],
  places: {
    server,
    cache: { kind: "set", label: { en: "Cache", zh: "缓存" } },
    controller: {
      kind: "process",
      label: { en: "ReplicaSet controller", zh: "ReplicaSet 控制器" },
    },
  },
  links: ["server > cache", "cache > controller", "controller - server"],
  controls: {
    expects: {
      label: "Expectations",
      options: [
        { value: false, label: { en: "off", zh: "关闭" } },
        { value: true, label: { en: "on", zh: "开启" } },
      ],
    },
    wanted: { label: { en: "Replicas", zh: "副本数" }, options: [3, 2] },
  },
  async run({ show }, { expects, wanted }) {
    const store = new Store();
    const expectations = new Expectations(new ManualClock());
    const cache: KubernetesObject[] = [];
    const log: string[] = [];
    const client = {
      create: async () => void store.create(`Pod/p${store.all().length + 1}`),
      delete: async () => {},
    };

    const sync = async () => {
      const seen = cache.length;
      const mayAct = !expects || expectations.satisfied("web");
      const missing = mayAct ? Math.max(wanted - seen, 0) : 0;
      const create = Array.from({ length: missing }, () => ({}));
      if (missing > 0) await changePods(expectations, "web", { create, remove: [] }, client);
      log.push(`sync: ${seen} in the cache, creates ${missing}`);

      const tone = store.all().length > wanted ? "fail" : undefined;
      const due = store.all().length - seen;
      const note = expects ? { en: `expects ${due}`, zh: `还在等 ${due} 个` } : undefined;
      const places = {
        server: { items: itemsOf("server", store.all()), tone },
        controller: { note },
      } as const;
      const counts = {
        en: `It counts ${seen} of ${wanted} pods`,
        zh: `它数到 ${seen} 个 Pod，期望 ${wanted} 个`,
      };

      if (missing > 0) {
        show(
          {
            en: `${counts.en}, and creates ${missing}.`,
            zh: `${counts.zh}，于是创建 ${missing} 个。`,
          },
          places,
          { send: [{ from: "controller", to: "server", label: `POST × ${missing}`, tone }] },
        );
      } else if (mayAct) {
        show({ en: `${counts.en}, and creates none.`, zh: `${counts.zh}，不再创建。` }, places);
      } else {
        show(
          {
            en: `${counts.en}, but still expects ${due}, so it waits.`,
            zh: `${counts.zh}，但还有 ${due} 个没等到，所以先不动。`,
          },
          places,
        );
      }
    };

    show({
      en: `A new ReplicaSet wants ${wanted} pods.`,
      zh: `一个新的 ReplicaSet 期望 ${wanted} 个 Pod。`,
    });
    await sync();
    for (const pod of store.all()) {
      cache.push(pod);
      expectations.creationObserved("web");
      const name = pod.metadata?.name;
      show(
        {
          en: `The event for \`${name}\` arrives, and wakes the controller.`,
          zh: `\`${name}\` 的事件到达，唤醒了控制器。`,
        },
        { cache: itemsOf("cache", cache) },
        { send: [{ from: "server", to: "cache", label: `ADDED ${name}` }] },
      );
      await sync();
    }

    const created = store.all().length;
    show(
      created > wanted
        ? {
            en: `The controller counted before its cache had caught up, so it created ${created} pods instead of ${wanted}.`,
            zh: `缓存还没跟上，控制器就去清点，结果该建 ${wanted} 个 Pod，却建了 ${created} 个。`,
          }
        : {
            en: `The controller waited for the events of its own pods, so it created exactly ${created}.`,
            zh: `控制器等到了自己那些 Pod 的事件，所以正好创建了 ${created} 个。`,
          },
      { server: { items: itemsOf("server", store.all()), tone: created > wanted ? "fail" : "ok" } },
    );
    return [...log, `pods: ${created}`];
  },
});
