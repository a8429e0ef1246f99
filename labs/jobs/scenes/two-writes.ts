import { scene } from "@/lib/contract/scene";
import { isTracked } from "../solution/objects";
import {
  crashed,
  drawn,
  layout,
  links,
  opening,
  places,
  restarted,
  storeWithPod,
} from "./shared/one-pod";

export default scene({
  layout,
  places,
  links,
  controls: {
    first: {
      label: { en: "First write", zh: "先写哪个" },
      options: [
        { value: "counter", label: { en: "the counter", zh: "计数器" } },
        { value: "finalizer", label: { en: "the finalizer", zh: "finalizer" } },
      ],
    },
  },
  async run({ show }, { first }) {
    const store = storeWithPod();
    const pod = store.pods[0]!;

    const add = async () => {
      await store.updateStatus({
        ...store.job,
        status: { succeeded: store.books().succeeded + 1 },
      });
      show(
        { en: "The controller adds 1 to the counter.", zh: "控制器给计数器加 1。" },
        drawn(store),
        {
          send: [{ from: "controller", to: "job", label: "+1" }],
        },
      );
    };

    const release = async () => {
      await store.removeFinalizer(pod);
      show(
        {
          en: "The controller removes the finalizer, and the pod disappears.",
          zh: "控制器移除 finalizer，Pod 随即消失。",
        },
        drawn(store),
        { send: [{ from: "controller", to: "pod", label: { en: "release", zh: "释放" } }] },
      );
    };

    const writes = first === "counter" ? [add, release] : [release, add];

    show(opening, drawn(store));

    await writes[0]!();
    show(
      { en: "It crashes before its second write.", zh: "还没来得及第二次写入，它就崩溃了。" },
      { controller: crashed },
    );

    const isWaiting = store.pods.some(isTracked);
    show(
      isWaiting
        ? {
            en: "The next controller finds a finished pod with its finalizer, which looks new.",
            zh: "下一个控制器看到一个已结束、带着 finalizer 的 Pod，以为它是新的。",
          }
        : {
            en: "The next controller finds no pod, so it has nothing to count.",
            zh: "下一个控制器看不到任何 Pod，也就无从计数。",
          },
      { controller: restarted },
    );

    if (isWaiting) for (const write of writes) await write();
    const { succeeded } = store.books();
    show(
      succeeded > 1
        ? {
            en: `One pod has counted as ${succeeded}. The Job will end with work left undone.`,
            zh: `一个 Pod 被算成了 ${succeeded} 个。Job 结束时还会有任务没做。`,
          }
        : {
            en: "The success is lost. The Job will do this work again.",
            zh: "这次成功丢了。Job 会把这份任务再做一遍。",
          },
      { job: { tone: "fail", note: `succeeded: ${succeeded}` } },
    );
    return succeeded;
  },
});
