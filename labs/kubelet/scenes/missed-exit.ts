import { scene } from "@/lib/contract/scene";
import { podOf } from "../behaviours/node";
import { HandNode } from "./shared/hand-node";
import { links, places } from "./shared/places";

export default scene({
  layout: ["kubelet running exited"],
  places,
  links,
  controls: {
    design: {
      label: { en: "Design", zh: "方案" },
      options: [
        { value: "events", label: { en: "react to events", zh: "响应事件" } },
        { value: "compare", label: { en: "list and compare", zh: "列出再比较" } },
      ],
    },
  },
  async run({ show }, { design }) {
    const node = new HandNode();
    const pod = podOf("web", { app: "web:1" }, { metadata: { uid: "web" } });
    const compares = design === "compare";
    const down = { tone: "faded", note: { en: "down", zh: "已停止" } } as const;

    await node.sync(pod);
    show(
      { en: "The pod's container is running.", zh: "Pod 的容器正在运行。" },
      await node.draw(pod),
    );

    show(
      {
        en: "The kubelet stops for an upgrade. The container belongs to the runtime, and keeps running.",
        zh: "kubelet 停机升级。容器归运行时管，所以照常运行。",
      },
      { kubelet: down },
    );
    await node.crash(pod);
    show(
      { en: "The container crashes, and nobody is listening.", zh: "容器崩溃了，可是没有人在听。" },
      await node.draw(pod),
      { send: [{ from: "running", to: "kubelet", label: { en: "exit", zh: "退出" }, lost: true }] },
    );

    show(
      compares
        ? {
            en: "The kubelet is back, and asks what is running. The spec lists `app`, but it is not running.",
            zh: "kubelet 恢复后，先查有哪些容器在运行。spec 里有 `app`，它却没在运行。",
          }
        : {
            en: "The kubelet is back, and waits for the next event.",
            zh: "kubelet 恢复了，开始等下一个事件。",
          },
      { kubelet: [] },
      { send: compares ? [{ from: "kubelet", to: "running", label: "list" }] : [] },
    );

    if (compares) await node.sync(pod);
    const { running, exited } = await node.draw(pod);
    show(
      running.length > 0
        ? {
            en: "The kubelet finds `app` missing, and starts it. It never needed the exit event.",
            zh: "kubelet 发现少了 `app`，就启动它，根本用不着退出事件。",
          }
        : {
            en: "The kubelet missed the exit. A dead container sends no more events, so the pod stays down.",
            zh: "kubelet 错过了退出事件，而已经退出的容器不会再产生事件，Pod 就一直起不来了。",
          },
      { running: { items: running, tone: running.length > 0 ? "ok" : "fail" }, exited },
    );
    return { running: running.length };
  },
});
