import { scene } from "@/lib/contract/scene";
import { draw, picture, podsWith } from "./shared/members";
import { start } from "./shared/run";

export default scene({
  ...picture,
  controls: {
    podManagementPolicy: { label: "podManagementPolicy", options: ["OrderedReady", "Parallel"] },
  },
  async run({ show }, { podManagementPolicy }) {
    const { cluster, until } = start({ replicas: 3, podManagementPolicy });
    const next = async (event: string) => {
      await until(() => cluster.store.journal.some((entry) => entry.event === event));
      return podsWith(cluster.takeJournal(), event);
    };
    while (cluster.pods.length < 3) {
      const pods = await next("created");
      show(
        {
          en: `The controller creates ${pods}, claims first.`,
          zh: `控制器创建 ${pods}，PVC 先于 Pod 创建。`,
        },
        draw(cluster),
      );
    }
    await until(() => cluster.pods.every((pod) => pod.endsWith(" Ready")));
    show(
      {
        en: "All three are ready. You scale down to one.",
        zh: "三个都已就绪。你把副本数缩到一个。",
      },
      draw(cluster),
    );
    cluster.store.edit({ replicas: 1 });
    while (cluster.pods.filter((pod) => pod.endsWith(" Ready")).length > 1) {
      const pods = await next("terminating");
      show({ en: `The controller deletes ${pods}.`, zh: `控制器删除 ${pods}。` }, draw(cluster));
    }
    await until(() => cluster.pods.length === 1);
    show(
      {
        en: "After the scale-down, two pods are gone, but their claims stay.",
        zh: "缩容之后，两个 Pod 没了，它们的 PVC 还在。",
      },
      draw(cluster),
    );
  },
});
