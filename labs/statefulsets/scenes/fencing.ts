import { scene } from "@/lib/contract/scene";
import { cut, draw, picture } from "./shared/lost-node";
import { start } from "./shared/run";

const actions = {
  fence: { en: "You switch n1 off, and then add the taint.", zh: "你先关掉 n1，再打上污点。" },
  taint: { en: "You add the taint, but leave n1 running.", zh: "你打上了污点，却没有关掉 n1。" },
  repair: { en: "You repair the network.", zh: "你修好了网络。" },
};

export default scene({
  ...picture,
  controls: {
    action: {
      label: { en: "Your action", zh: "你的操作" },
      options: [
        { value: "fence", label: { en: "Power off, then taint", zh: "先关机，再打污点" } },
        { value: "taint", label: { en: "Only taint", zh: "只打污点" } },
        { value: "repair", label: { en: "Repair the network", zh: "修复网络" } },
      ],
    },
  },
  async run({ show }, { action }) {
    const { sim, cluster, until } = start({ replicas: 1 });
    await sim.advance(20_000);

    const heal = cluster.cut("n1");
    await until(() => cluster.pods.includes("db-0 v1 Terminating"));
    show(
      {
        en: "n1 is cut off. The terminating pod holds the name db-0.",
        zh: "n1 被隔离，正在终止的 Pod 占着 db-0 这个名字。",
      },
      draw(cluster),
      cut,
    );

    if (action === "fence") sim.process("n1").crash();
    if (action === "repair") heal();
    else cluster.store.declareOutOfService("n1");
    const links = action === "repair" ? {} : cut;
    show(actions[action], draw(cluster), links);

    await until(() => cluster.pods.length === 0);
    show(
      action === "repair"
        ? {
            en: "The kubelet stops the container, and then removes the pod.",
            zh: "kubelet 先停掉容器，再移除 Pod 对象。",
          }
        : {
            en: "The pod garbage collector believes you, and removes the pod.",
            zh: "Pod 垃圾回收器相信了你，移除了 Pod 对象。",
          },
      draw(cluster),
      links,
    );

    await until(() => cluster.pods.includes("db-0 v1 Ready"));
    show(
      { en: "The name is free, so a new db-0 starts.", zh: "名字空了出来，新的 db-0 随即启动。" },
      draw(cluster),
      links,
    );

    await sim.advance(10_500);
    show(
      cluster.storage.lost.length > 0
        ? {
            en: "The old db-0 never stopped, and writes are being lost.",
            zh: "旧的 db-0 从未停止，写入正在丢失。",
          }
        : {
            en: "The new db-0 continues where the old one stopped. Nothing is lost.",
            zh: "新的 db-0 从旧 Pod 停下的地方接着写，数据完好无损。",
          },
      draw(cluster),
      links,
    );
  },
});
