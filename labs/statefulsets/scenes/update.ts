import { scene } from "@/lib/contract/scene";
import { draw, picture, podsWith } from "./shared/members";
import { start } from "./shared/run";

export default scene({
  ...picture,
  controls: { partition: { label: "partition", options: [0, 2] } },
  async run({ show }, { partition }) {
    const { cluster, until } = start({
      replicas: 3,
      updateStrategy: { rollingUpdate: { partition } },
    });
    const isSettled = () => cluster.pods.filter((pod) => pod.endsWith(" Ready")).length === 3;
    await until(isSettled);
    show(
      { en: "Three members run v1. You release v2.", zh: "三个成员都运行着 v1。你发布了 v2。" },
      draw(cluster),
    );
    cluster.store.release("v2");
    for (let left = 3 - partition; left > 0; left--) {
      await until(() => !isSettled());
      const pod = podsWith(cluster.takeJournal(), "terminating");
      show(
        {
          en: `${pod} is the highest outdated pod, so it is deleted.`,
          zh: `${pod} 是序号最大的过时 Pod，先删除它。`,
        },
        draw(cluster),
      );
      await until(isSettled);
      show(
        {
          en: `${pod} is back with v2 and its old claim.`,
          zh: `${pod} 以 v2 重建，沿用原来的 PVC。`,
        },
        draw(cluster),
      );
    }
    if (partition === 0) return;
    cluster.store.deletePod("db-0");
    show(
      {
        en: "The update stops here. Later, somebody deletes db-0.",
        zh: "更新到此为止。后来，有人删除了 db-0。",
      },
      draw(cluster),
    );
    await until(isSettled);
    show(
      {
        en: "Only db-2 runs v2. db-0 is below the partition, so it came back with v1.",
        zh: "只有 db-2 是 v2。db-0 的序号小于 partition，所以重建后仍是 v1。",
      },
      draw(cluster),
    );
  },
});
