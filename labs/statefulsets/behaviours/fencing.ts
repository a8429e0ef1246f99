import { newServiceUnavailable, type Node } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Simulation } from "@/lib/sim";
import { frozen } from "@/labs/world/testing/given";
import { Cluster, nodes } from "../play/cluster";
import { newNode } from "../play/fixtures";
import type { CollectorClient } from "../starter/clients";
import { outOfServiceTaint } from "../starter/objects";
import { boundPod, cacheOf, collectorServer } from "./collector-server";
import type { Builder, Context } from "./student";

function expectNoLostWrites(t: Context, { storage }: Cluster, story: Text): void {
  const lost = storage.lost.map(
    ({ claim, index, by, overwrittenBy }) => `${claim} #${index}: ${by} → ${overwrittenBy}`,
  );
  t.expect(lost.slice(0, 6), {
    en: `${story.en} Two copies of one pod ran at once, and these records were overwritten (first writer → second writer). The trace shows both writing.`,
    zh: `${story.zh}同一个 Pod 有两份在同时运行，下列记录被覆盖了（先写入的节点 → 后写入的节点）。在追踪里可以看到双方都在写。`,
  }).toEqual([]);
}

async function startDatabase(t: Context, sim: Simulation): Promise<Cluster> {
  const cluster = new Cluster(sim, () => t.afresh(), { spec: { replicas: 1 }, upTo: "fencing" });
  await sim.advance(20_000);
  return cluster;
}

/** Cuts one node off and switches another off for good, at random times, during an update. */
export async function survivesIncidents(t: Context, seed: number): Promise<void> {
  const sim = t.sim({ seed });
  const { random } = sim;
  const spec = { replicas: 3, podManagementPolicy: "Parallel" } as const;
  const lag = random.pick([0, 6_000]);
  const cluster = new Cluster(sim, () => t.afresh(), { spec, upTo: "fencing", lag });
  const cutOff = random.pick(nodes);
  const dead = random.pick(nodes.filter((node) => node !== cutOff));
  const cutAt = random.int(15_000, 30_000);
  const diesAt = random.int(15_000, 40_000);
  sim.inject([
    { kind: "partition", from: [cutOff], to: ["apiserver"], at: cutAt, for: 65_000 },
    {
      kind: "crash",
      process: random.pick(["controller", "collector"]),
      at: random.int(15_000, 70_000),
      for: 5_000,
    },
  ]);
  sim.at(diesAt, () => sim.process(dead).crash());
  sim.at(diesAt + 25_000, () => cluster.store.declareOutOfService(dead));
  sim.at(random.int(15_000, 40_000), () => cluster.store.release("v2"));
  const done = ["db-0 v2 Ready", "db-1 v2 Ready", "db-2 v2 Ready"];
  await sim.advance(cutAt + 65_000);
  while (sim.now < 300_000 && cluster.pods.join() !== done.join()) await sim.advance(10_000);
  const story = {
    en: `During an update, ${cutOff} was cut off for a while, and ${dead} was switched off and declared out of service.`,
    zh: `更新期间，${cutOff} 被隔离了一段时间，${dead} 则断电并被标记为 out-of-service。`,
  };
  expectNoLostWrites(t, cluster, story);
  t.expect(cluster.pods, {
    en: `${story.en} The update should still finish.`,
    zh: `${story.zh}更新最终仍应完成。`,
  }).toEqual(done);
}

const healthy = newNode("n2", "Ready");
const fenced = newNode("n1", "OutOfService");

export function fencingTests(lab: Builder): void {
  lab.test(
    "fencing.partition",
    { en: "A network partition loses no write", zh: "网络分区不会导致写入丢失" },
    async (t) => {
      const sim = t.sim();
      const cluster = await startDatabase(t, sim);
      const heal = cluster.cut("n1");
      await sim.advance(80_000);
      expectNoLostWrites(t, cluster, {
        en: "n1 lost its connection to the API server, but db-0 kept running there.",
        zh: "n1 与 API Server 断开了连接，但 db-0 仍在上面运行。",
      });
      heal();
      await sim.advance(25_000);
      t.expect(cluster.pods, {
        en: "n1 is back, and its kubelet has stopped the old pod. db-0 should be replaced.",
        zh: "n1 恢复了连接，kubelet 也停掉了旧 Pod。db-0 应当已经重建。",
      }).toEqual(["db-0 v1 Ready"]);
    },
  );

  lab.test(
    "fencing.out-of-service",
    {
      en: "The database moves once its node is declared off",
      zh: "节点被宣告停机后，数据库迁移到别处",
    },
    async (t) => {
      const sim = t.sim();
      const cluster = await startDatabase(t, sim);
      sim.process("n1").crash();
      await sim.advance(30_000);
      cluster.store.declareOutOfService("n1");
      await sim.advance(25_000);
      t.expect(cluster.runningOn("n2"), {
        en: "n1 lost power, and got the out-of-service taint. db-0 should now run on n2.",
        zh: "n1 断电，并被打上了 out-of-service 污点。db-0 现在应当运行在 n2 上。",
      }).toEqual(["db-0"]);
    },
  );

  lab.test(
    "fencing.conditions",
    { en: "The taint alone is not enough", zh: "光有污点还不够" },
    async (t) => {
      const withReady = (status: "True" | "False"): Node => ({
        ...fenced,
        status: {
          conditions: [
            { type: "MemoryPressure", status: status === "True" ? "False" : "True" },
            { type: "Ready", status },
          ],
        },
      });

      const cases: [Node, string, Text, string[]][] = [
        [
          fenced,
          "Terminating",
          { en: "has the taint and is unreachable", zh: "有污点且已失联" },
          ["shop/db-0"],
        ],
        [
          withReady("False"),
          "Terminating",
          { en: "has the taint and is not ready", zh: "有污点且未就绪" },
          ["shop/db-0"],
        ],
        [
          { ...fenced, status: undefined },
          "Terminating",
          { en: "has the taint and no status", zh: "有污点但没有 status" },
          ["shop/db-0"],
        ],
        [
          { ...fenced, spec: { taints: [{ key: outOfServiceTaint, effect: "NoSchedule" }] } },
          "Terminating",
          {
            en: "is unreachable and has the taint with the effect NoSchedule",
            zh: "已失联，且有效果为 NoSchedule 的该污点",
          },
          ["shop/db-0"],
        ],
        [
          withReady("True"),
          "Terminating",
          { en: "has the taint but is ready", zh: "有污点但仍然就绪" },
          [],
        ],
        [
          { ...fenced, spec: {} },
          "Terminating",
          { en: "is unreachable and has no taints", zh: "已失联但没有任何污点" },
          [],
        ],
        [fenced, "Running", { en: "has the taint and is unreachable", zh: "有污点且已失联" }, []],
      ];

      for (const [node, state, text, expected] of cases) {
        const pods = frozen([boundPod(`shop/db-0 n1 ${state}`), boundPod("db-0 n2 Terminating")]);
        const { client, deleted } = collectorServer(pods, ["n1", "n2"]);
        const collector = new t.student.collector.PodCollector(client);
        await collector.collect(pods, cacheOf(node, healthy), 0);
        t.expect(deleted(), {
          en: `shop/db-0 is ${state} on a node that ${text.en}. \`collect\` deleted the wrong pods.`,
          zh: `shop/db-0 处于 ${state} 状态，所在节点${text.zh}。\`collect\` 删除的 Pod 不对。`,
        }).toEqual(expected);
      }
    },
  );

  lab.test(
    "fencing.same-name",
    {
      en: "A stale cache does not cost the replacement its name",
      zh: "缓存过期时，不会误删同名的新 Pod",
    },
    async (t) => {
      const cached = frozen(
        ["db-0", "db-1", "db-2"].map((name) => boundPod(`${name} n1 Terminating`)),
      );
      const { client, deleted } = collectorServer([boundPod("db-0 n2"), cached[2]!], ["n1", "n2"]);
      const collector = new t.student.collector.PodCollector(client);
      const error = await collector.collect(cached, cacheOf(fenced, healthy), 0).catch(String);
      t.expect([...deleted(), ...(error ? [error] : [])], {
        en: "The cache shows db-0, db-1 and db-2 on a node that is out of service. But db-0 has already been replaced on n2, and db-1 is gone. `collect` should delete only db-2, and resolve.",
        zh: "缓存显示 db-0、db-1 和 db-2 都在已停机的节点上。其实 db-0 已在 n2 上重建，db-1 也已经消失。`collect` 应当只删除 db-2，并成功返回。",
      }).toEqual(["db-2"]);
    },
  );

  lab.test(
    "fencing.deleted-node",
    {
      en: "A deleted node's pods go after the quarantine",
      zh: "节点被删除后，它的 Pod 过了观察期才清理",
    },
    async (t) => {
      const pods = ["db-0 n1", "db-1 n1 Terminating", "db-2 n2", "db-3 -", "db-4 n3"].map((one) =>
        boundPod(one),
      );
      const { client, deleted } = collectorServer(pods, ["n2"]);
      const collector = new t.student.collector.PodCollector(client);
      const rounds: [number, string[]][] = [
        [0, []],
        [20_000, []],
        [39_999, []],
        [40_000, ["db-0", "db-1"]],
        [60_000, ["db-0", "db-1", "db-4"]],
      ];
      for (const [now, expected] of rounds) {
        const n3 = now === 0 ? [newNode("n3", "Unreachable")] : [];
        await collector.collect(pods, cacheOf(healthy, ...n3), now);
        t.expect(deleted(), {
          en: `n1 (db-0, db-1) has been missing since 0 ms, and n3 (db-4) is missing from 20000 ms on. db-3 has no node yet. The wrong pods are deleted at ${now} ms.`,
          zh: `n1（db-0、db-1）从 0 ms 起缺失，n3（db-4）从 20000 ms 起缺失，db-3 还没有节点。到 ${now} ms 时，被删除的 Pod 不对。`,
        }).toEqual(expected);
      }
    },
  );

  lab.test(
    "fencing.node-returns",
    { en: "The quarantine starts over if the node returns", zh: "节点重新出现后，观察期重新计时" },
    async (t) => {
      const pods = [boundPod("db-0 n2")];
      const { client, deleted } = collectorServer(pods);
      const collector = new t.student.collector.PodCollector(client);
      await collector.collect(pods, cacheOf(), 100_000);
      await collector.collect(pods, cacheOf(healthy), 120_000);
      await collector.collect(pods, cacheOf(), 140_000);
      await collector.collect(pods, cacheOf(), 160_000);
      t.expect(deleted(), {
        en: "n2 was missing at 100 s, back at 120 s, and missing again from 140 s. Its pod should still exist at 160 s.",
        zh: "n2 在 100 s 时缺失，120 s 时恢复，140 s 起再次缺失。到 160 s 时，它的 Pod 应当还在。",
      }).toEqual([]);
    },
  );

  lab.test(
    "fencing.failed-round",
    {
      en: "A round that fails still notices a returning node",
      zh: "某一轮即使失败，也要记下节点已经恢复",
    },
    async (t) => {
      const pod = boundPod("db-0 n2");
      const other = boundPod("db-1 n1 Terminating");
      const { client, deleted } = collectorServer([pod], ["n1"]);
      let deletions = 0;
      const flaky: CollectorClient = {
        getNode: (name) => client.getNode(name),
        async deletePod(namespace, name, options) {
          if (name === "db-1" && deletions++ === 0) throw newServiceUnavailable("try again");
          return client.deletePod(namespace, name, options);
        },
      };
      const collector = new t.student.collector.PodCollector(flaky);
      await collector.collect([pod], cacheOf(fenced), 0);
      await collector.collect([other, pod], cacheOf(fenced, healthy), 20_000).catch(() => {});
      const rounds: [number, string[]][] = [
        [40_000, []],
        [80_000, ["db-0"]],
      ];
      for (const [now, expected] of rounds) {
        await collector.collect([pod], cacheOf(fenced), now);
        t.expect(deleted(), {
          en: `n2 (db-0) was missing at 0 ms, back at 20000 ms, and is missing again from 40000 ms on. In the round at 20000 ms, deleting another pod failed. The wrong pods are deleted at ${now} ms.`,
          zh: `n2（db-0）在 0 ms 时缺失，20000 ms 时恢复，40000 ms 起再次缺失。20000 ms 的那一轮里，删除另一个 Pod 的请求失败了。到 ${now} ms 时，被删除的 Pod 不对。`,
        }).toEqual(expected);
      }
    },
  );

  lab.test(
    "fencing.stale-node",
    {
      en: "A node that only the cache lacks keeps its pods",
      zh: "节点只是不在缓存里时，不动它的 Pod",
    },
    async (t) => {
      const pods = [boundPod("db-0 n4 Terminating"), boundPod("db-1 n1")];
      const existing = ["n4"];
      const { client, deleted } = collectorServer(pods, existing);
      const collector = new t.student.collector.PodCollector(client);
      for (const now of [0, 40_000]) await collector.collect(pods, cacheOf(), now);
      t.expect(deleted(), {
        en: "The cache has lacked n4 (db-0) and n1 (db-1) for 40 s, but n4 exists. Only db-1 should be deleted.",
        zh: "缓存里已经 40 s 没有 n4（db-0）和 n1（db-1）了，但 n4 其实存在。应当只删除 db-1。",
      }).toEqual(["db-1"]);
      existing.pop();
      for (const now of [80_000, 120_000]) await collector.collect(pods, cacheOf(), now);
      t.expect(deleted(), {
        en: "n4 was then really deleted. After 80 s more, db-0 should be deleted too.",
        zh: "随后 n4 真的被删除了。再过 80 s，db-0 也应当被删除。",
      }).toEqual(["db-0", "db-1"]);
    },
  );

  lab.test(
    "fencing.any-failure",
    {
      en: "A failed request is no proof that a node is gone",
      zh: "请求失败不能证明节点已经不存在",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const pods = ["db-0 n4", "db-1 n3", "db-2 n1 Terminating"].map((one) => boundPod(one));
          const { client, deleted } = collectorServer(pods, ["n1", "n4"]);
          const flaky = calls.wrap("client", client, () => newServiceUnavailable("try again"));
          const collector = new t.student.collector.PodCollector(flaky);
          for (const now of [0, 40_000, 60_000, 120_000])
            await collector.collect(pods, cacheOf(fenced), now).catch(() => {});
          t.expect(deleted(), {
            en: "n4 (db-0) is missing only from the cache, n3 (db-1) is deleted, and n1 (db-2) is out of service. After four rounds, the wrong pods are deleted.",
            zh: "n4（db-0）只是不在缓存里，n3（db-1）已被删除，n1（db-2）已宣告停机。四轮之后，被删除的 Pod 不对。",
          }).toEqual(["db-1", "db-2"]);
        },
        { lostResponses: /deletePod/ },
      ),
  );

  lab.test(
    "fencing.random",
    { en: "No write is lost, whenever the nodes fail", zh: "无论节点何时出故障，都不丢写入" },
    (t) => t.seeds(2, (seed) => survivesIncidents(t, seed)),
  );
}
