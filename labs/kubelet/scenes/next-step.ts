import { scene } from "@/lib/contract/scene";
import type { WrittenText } from "@/lib/contract/text";
import { containersOf, podOf } from "../behaviours/node";
import { HandNode } from "./shared/hand-node";
import { links, places } from "./shared/places";

export default scene({
  layout: ["kubelet running exited"],
  places,
  links,
  controls: {
    failure: {
      label: { en: "Failure", zh: "故障" },
      options: [
        { value: "reboot", label: { en: "the node reboots", zh: "节点重启" } },
        { value: "crash", label: { en: "the app crashes", zh: "应用崩溃" } },
      ],
    },
  },
  async run({ show }, { failure }) {
    const node = new HandNode();
    const spec = {
      initContainers: containersOf({ migrate: "job:1" }),
      containers: containersOf({ app: "web:1" }),
    };
    const pod = podOf("web", {}, { metadata: { uid: "web" }, spec });

    const step = async (say: WrittenText): Promise<void> => {
      const { running, exited } = await node.draw(pod);
      const [sandbox] = (await node.status(pod)).sandboxes;
      const note =
        sandbox?.state === "ready"
          ? { en: `in sandbox ${sandbox.attempt + 1}`, zh: `沙箱 ${sandbox.attempt + 1}` }
          : { en: "no sandbox", zh: "没有沙箱" };
      show(say, { running: { items: running, note }, exited });
    };

    const finishInit = async (): Promise<void> => {
      node.wait(3_000);
      await node.sync(pod);
      await step({
        en: "`migrate` has succeeded in this sandbox, so the next sync starts `app`.",
        zh: "`migrate` 在这个沙箱里成功了，于是下一轮同步启动 `app`。",
      });
    };

    await step({ en: "A new pod arrives on the node.", zh: "节点上来了一个新 Pod。" });

    await node.sync(pod);
    await step({
      en: "There is no sandbox. The kubelet creates one, and starts the init container.",
      zh: "还没有沙箱。kubelet 创建一个，并启动 init 容器。",
    });

    await finishInit();
    if (failure === "crash") {
      await node.crash(pod);
      await step({ en: "`app` crashes. The sandbox stays.", zh: "`app` 崩溃了，沙箱还在。" });
      await node.sync(pod);
      await step({
        en: "After its crash, only `app` is missing. It is replaced in the same sandbox.",
        zh: "崩溃之后缺的只有 `app`，所以只在原来的沙箱里重建它。",
      });
    } else {
      await node.reboot();
      await step({ en: "The node reboots, which ends the sandbox.", zh: "节点重启，沙箱没了。" });
      await node.sync(pod);
      await step({
        en: "There is no sandbox, just as for a new pod. So `migrate` runs again.",
        zh: "没有沙箱，情况和新 Pod 一样，于是 `migrate` 又运行了一次。",
      });
      await finishInit();
    }

    const { containers } = await node.status(pod);
    return { initRuns: containers.filter(({ name }) => name === "migrate").length };
  },
});
