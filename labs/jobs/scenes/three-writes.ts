import { scene } from "@/lib/contract/scene";
import { Crash, crashingAfter } from "../play/store";
import { PodCounter } from "../solution/counting";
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

const captions = {
  list: {
    en: "Write 1 lists the pod's UID in the Job's status.",
    zh: "第 1 次写入：把 Pod 的 UID 登记到 Job 的状态里。",
  },
  release: {
    en: "Write 2 removes the finalizer. The pod disappears, but its UID stays.",
    zh: "第 2 次写入：移除 finalizer。Pod 消失了，但 UID 还在。",
  },
  count: {
    en: "Write 3 removes the UID and adds 1, in a single update.",
    zh: "第 3 次写入：在同一次更新里删掉 UID，并给计数器加 1。",
  },
};

/** The next controller's view, by the number of writes before the crash. */
const findings = {
  1: {
    en: "The next controller finds the UID listed already, and continues with write 2.",
    zh: "下一个控制器发现 UID 已经登记过，于是从第 2 次写入继续。",
  },
  2: {
    en: "The next controller finds a UID whose pod is gone, and continues with write 3.",
    zh: "下一个控制器发现有个 UID 对应的 Pod 已经不在，于是从第 3 次写入继续。",
  },
  3: {
    en: "The next controller finds no UID and no pod, so nothing is left to do.",
    zh: "下一个控制器既没看到 UID，也没看到 Pod，无事可做。",
  },
};

export default scene({
  layout,
  places,
  links,
  controls: {
    crash: { label: { en: "Crash after write", zh: "第几次写入后崩溃" }, options: [1, 2, 3] },
  },
  async run({ show }, { crash }) {
    const store = storeWithPod();
    store.onChange = (event) => {
      if (event !== "updateStatus") {
        return show(captions.release, drawn(store), {
          send: [{ from: "controller", to: "pod", label: { en: "release", zh: "释放" } }],
        });
      }
      const isListed = store.books().uncounted.length > 0;
      show(isListed ? captions.list : captions.count, drawn(store), {
        send: [{ from: "controller", to: "job", label: isListed ? "UID" : "+1" }],
      });
    };

    show(opening, drawn(store));
    await new PodCounter()
      .count(store.job, store.pods, crashingAfter(crash, store))
      .catch((error: unknown) => {
        if (!(error instanceof Crash)) throw error;
      });
    show(
      {
        en: "The controller crashes, and loses its memory.",
        zh: "控制器崩溃，内存里的东西全没了。",
      },
      { controller: crashed },
    );
    show(findings[crash], { controller: restarted });
    await new PodCounter().count(store.job, store.pods, store);
    const { succeeded } = store.books();
    show(
      {
        en: `Despite the crash, the count is ${succeeded}, as it should be.`,
        zh: `虽然崩溃过，计数仍是正确的 ${succeeded}。`,
      },
      { job: { tone: "ok", note: `succeeded: ${succeeded}` } },
    );
    return succeeded;
  },
});
