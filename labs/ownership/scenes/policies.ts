import { scene, type PlaceState } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import { Store } from "../play/store";
import { Collector } from "../solution/collector";
import { finalizersOf, isTerminating, referencesOf, type Api } from "../starter/objects";
import { directApi } from "./shared/direct-api";
import { collector } from "./shared/places";

const kinds = ["Deployment", "ReplicaSet", "Pod"];
/** This finalizer stands in for the pod's grace period, and is not shown. */
const stopping = "example.com/stopping";
const goneInOrder = [
  { en: "gone first", zh: "最先消失" },
  { en: "gone second", zh: "随后消失" },
  { en: "gone last", zh: "最后消失" },
];

function stateOf(store: Store, kind: string): PlaceState {
  const object = store.find(`${kind}/web`);
  if (!object) return { tone: "faded", note: { en: "gone", zh: "已消失" } };
  const items = finalizersOf(object)
    .filter((label) => label !== stopping)
    .map((label) => ({ label, id: `${kind} ${label}` }));
  if (isTerminating(object)) return { items, tone: "warn", note: "Terminating" };
  const isOwned = referencesOf(object).length > 0;
  return {
    note: isOwned ? { en: "has an owner", zh: "有属主" } : { en: "no owner", zh: "无属主" },
  };
}

export default scene({
  layout: ["Deployment ReplicaSet Pod", "collector collector collector"],
  phone: ["Deployment collector", "ReplicaSet collector", "Pod collector"],
  places: {
    Deployment: { kind: "set", label: "Deployment" },
    ReplicaSet: { kind: "set", label: "ReplicaSet" },
    Pod: { kind: "set", label: "Pod" },
    collector,
  },
  controls: {
    policy: {
      label: "--cascade",
      options: [
        { value: "Background", label: "background" },
        { value: "Foreground", label: "foreground" },
        { value: "Orphan", label: "orphan" },
      ],
    },
  },
  async run({ show }, { policy }) {
    const store = new Store();
    const api = directApi(store);

    const step = (say: Text, label?: string, to = "") =>
      show(
        say,
        Object.fromEntries(kinds.map((kind) => [kind, stateOf(store, kind)])),
        label ? { send: [{ from: "collector", to, label }] } : {},
      );

    const shownApi: Api = {
      ...api,
      async delete(object, options) {
        await api.delete(object, options);
        const { kind } = object;
        const say =
          options.propagationPolicy === "Foreground"
            ? {
                en: `The collector deletes the ${kind}, also in the foreground.`,
                zh: `回收器删除 ${kind}，同样使用前台方式。`,
              }
            : { en: `The collector deletes the ${kind}.`, zh: `回收器删除 ${kind}。` };
        step(say, "DELETE", kind);
      },
      async patch(object, metadata) {
        const patched = await api.patch(object, metadata);
        const { kind } = object;
        const say = metadata.finalizers
          ? {
              en: `Nothing refers to the ${kind} now, so the collector removes its finalizer.`,
              zh: `已经没有对象引用 ${kind}，回收器移除它的 finalizer。`,
            }
          : {
              en: `The collector removes the ${kind}'s owner reference.`,
              zh: `回收器移除 ${kind} 的属主引用。`,
            };
        step(say, "PATCH", kind);
        return patched;
      },
    };

    const loop = new Collector(shownApi);
    let hasWork = false;
    const gone: Record<string, PlaceState> = {};
    store.onEvent = ({ type, object }) => {
      if (type === "DELETED") {
        gone[object.kind!] = { tone: "faded", note: goneInOrder[Object.keys(gone).length] };
      }
      hasWork = loop.onChange(object, undefined, type === "DELETED") || hasWork;
    };

    const work = async () => {
      while (hasWork) {
        hasWork = false;
        await loop.sweep();
      }
    };

    const set = store.create("ReplicaSet/web", [store.create("Deployment/web")]);
    store.create("Pod/web", [set], { finalizers: [stopping] });
    step({
      en: "A Deployment owns a ReplicaSet, which owns a pod.",
      zh: "Deployment 拥有一个 ReplicaSet，ReplicaSet 又拥有一个 Pod。",
    });

    store.delete("Deployment/web", { propagationPolicy: policy });
    step(
      store.find("Deployment/web")
        ? {
            en: "You delete the Deployment. The API server keeps it, and adds a finalizer.",
            zh: "你删除 Deployment。API Server 保留了它，并加上一个 finalizer。",
          }
        : {
            en: "You delete the Deployment, and it is gone at once.",
            zh: "你删除 Deployment，它立即消失。",
          },
    );

    await work();
    if (!isTerminating(store.get("Pod/web"))) {
      step({
        en: "The Deployment is gone. The ReplicaSet no longer names it as an owner, so it stays, with its pod.",
        zh: "Deployment 消失了。ReplicaSet 已不再引用它，所以连同 Pod 一起留了下来。",
      });
      return;
    }

    store.patch("Pod/web", { finalizers: [] });
    step({
      en: "Up to 30 seconds later, the containers have stopped, and the pod is gone.",
      zh: "最多 30 秒之后，容器停止，Pod 消失。",
    });
    await work();

    if (policy === "Foreground") {
      show(
        {
          en: "Each owner waited for its dependent. Once the Deployment is gone, you know that its pod is too.",
          zh: "每个属主都等到依赖对象消失才消失。所以 Deployment 没了，就说明它的 Pod 也没了。",
        },
        gone,
      );
    }
  },
});
