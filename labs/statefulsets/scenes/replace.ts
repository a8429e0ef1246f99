import { scene } from "@/lib/contract/scene";
import { cut, draw, picture } from "./shared/lost-node";
import { start } from "./shared/run";

export default scene({
  ...picture,
  async run({ show }) {
    const { sim, cluster, until } = start({ replicas: 1 });
    const { store, storage } = cluster;
    await sim.advance(20_000);
    show(
      {
        en: "The database runs on n1, and appends numbered records.",
        zh: "数据库运行在 n1 上，不断追加带编号的记录。",
      },
      draw(cluster),
    );

    cluster.cut("n1");
    await until(() => cluster.pods.includes("db-0 v1 NotReady"));
    show(
      {
        en: "n1's heartbeats stop arriving. It can still reach the storage.",
        zh: "n1 的心跳不再到达，但它仍然连得上存储。",
      },
      draw(cluster),
      cut,
    );

    await until(() => cluster.pods.includes("db-0 v1 Terminating"));
    show(
      {
        en: "The pod is evicted, but n1 never hears of it.",
        zh: "Pod 被驱逐，可 n1 收不到这个消息。",
      },
      draw(cluster),
      cut,
    );

    const { metadata, spec } = store.pods.get("db-0")!;
    store.createPod({
      metadata: { name: "db-new", labels: metadata?.labels },
      spec: { ...spec!, nodeName: undefined },
    });
    await until(() => cluster.runningOn("n2").length > 0);
    show(
      {
        en: "A replacement starts on n2, and finds the end of the file.",
        zh: "替代者在 n2 上启动，找到了文件的末尾。",
      },
      draw(cluster),
      cut,
    );

    await until(() => storage.lost.length === 1);
    show(
      {
        en: "Both choose the same next record. n2's write replaces n1's.",
        zh: "双方选中了同一个记录编号，n2 的写入覆盖了 n1 的。",
      },
      draw(cluster),
      cut,
    );

    await until(() => storage.lost.length === 3);
    show(
      {
        en: "Two copies overwrite each other's records. Neither gets an error, and the API server shows one ready pod.",
        zh: "两份数据库互相覆盖对方的记录。谁都没有收到错误，API Server 里也只有一个就绪的 Pod。",
      },
      draw(cluster),
      cut,
    );
  },
});
