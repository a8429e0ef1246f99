import type { Pod } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { inWords as conditionInWords } from "./behaviours/conditions";
import { endsOf } from "./behaviours/ending";
import { leftOf } from "./behaviours/eviction";
import { decisionOf, inSandbox, manifest, runtimeStatus, sidecar } from "./behaviours/forms";
import { OnePod } from "./behaviours/one-pod";
import { statusesOf } from "./behaviours/phase";
import { Probing } from "./behaviours/probing";
import { inWords as updatesInWords } from "./behaviours/sources";
import type { Builder, Modules } from "./behaviours/student";
import { bareKubelet } from "./behaviours/waking";

const workerPod = (name: string, image: string): Pod =>
  manifest([{ name: "worker", image }], {}, { name, uid: `id-${name}` });

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "restarts",
    {
      en: "The restart rules and the back-off hold for other containers",
      zh: "换一批容器，重启规则和退避依然成立",
    },
    async (t, same) => {
      const { restartsAfter, shouldContainerBeRestarted, CrashLoopBackOff } = t.student.restarts;
      const worker = { name: "worker" };
      const pod = manifest([worker], { restartPolicy: "OnFailure" }, { name: "mailer" });
      same(
        [0, 3, 143].map((code) => restartsAfter(code, worker, pod)),
        [false, true, true],
      );
      const needsStart = (history: string) =>
        shouldContainerBeRestarted(worker, pod, runtimeStatus(inSandbox({ worker: history })));
      same(
        ["exited 7, exited 0", "exited 0, exited 7", "running, exited 7", "created"].map(
          needsStart,
        ),
        [true, false, false, true],
      );

      const sim = t.sim();
      const backOff = new CrashLoopBackOff(sim.clock);
      const delays: number[] = [];
      for (let crash = 0; crash < 4; crash++) {
        await sim.advance(2_300);
        const finishedAt = sim.now;
        const delay = backOff.delay("mailer/worker", finishedAt);
        delays.push(delay);
        if (delay === 0) continue;
        await sim.advance(delay + 1);
        delays.push(backOff.delay("mailer/worker", finishedAt));
      }
      same(delays, [0, 10000, 0, 20000, 0, 40000, 0]);
    },
  );

  hiddenCase(
    lab,
    "missing",
    {
      en: "The missing containers of other pods are started",
      zh: "其他 Pod 缺少的容器同样会启动",
    },
    (t, same) => {
      const pod = manifest(
        ["db", "seed", "sync"],
        { restartPolicy: "OnFailure" },
        { name: "shop" },
      );
      same(
        [
          inSandbox({ seed: "exited 0", sync: "exited 9" }),
          inSandbox({ db: "exited 0", seed: "exited 0", sync: "running" }),
          inSandbox({ db: "exited 0", seed: "exited 0", sync: "exited 0, exited 9" }),
        ].map((seen) => decisionOf(t.student, pod, seen)),
        [["start db", "start sync"], ["nothing"], ["stop the pod"]],
      );
    },
  );

  hiddenCase(
    lab,
    "actions",
    {
      en: "computePodActions handles other pods without init containers",
      zh: "computePodActions 能处理其他不带 Init 容器的 Pod",
    },
    (t, same) => {
      const pod = manifest(
        ["db", "cache", "seed", "sync"],
        { restartPolicy: "OnFailure" },
        { name: "shop" },
      );
      const containers = { db: "running", cache: "running", seed: "exited 0", sync: "exited 9" };
      same(
        [
          inSandbox(containers, { outdated: ["cache"] }),
          inSandbox(containers, { probes: { db: "liveness failure" } }),
          { sandboxes: ["lost 4"], containers },
        ].map((seen) => decisionOf(t.student, pod, seen)),
        [
          ["stop cache (changed)", "start cache", "start sync"],
          ["stop db (liveness)", "start db", "start sync"],
          ["stop the pod", "create sandbox 5", "start db", "start cache", "start sync"],
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "probes",
    {
      en: "A result changes only after consecutive outcomes, with other thresholds too",
      zh: "换用其他阈值，结果同样只在连续成功或失败后改变",
    },
    async (t, same) => {
      const readiness = new Probing(t, "readiness", { successThreshold: 3, failureThreshold: 2 });
      same(
        await readiness.see({ id: "k7" }).answers("++-+++-+--"),
        "failure failure failure failure failure success success success success failure",
      );
      const liveness = new Probing(t, "liveness", { failureThreshold: 4, initialDelaySeconds: 2 });
      same(
        await liveness.see({ id: "k8" }).answers("-----+----+"),
        "success success success success success success success success success failure failure",
      );
    },
  );

  hiddenCase(
    lab,
    "phase",
    {
      en: "nextPhase keeps a final phase and its reason for other pods",
      zh: "换一批 Pod，nextPhase 同样保留终态及其原因",
    },
    (t, same) => {
      const next = (...phases: Parameters<Modules["phase"]["nextPhase"]>) => {
        const { phase, reason, message } = t.student.phase.nextPhase(...phases);
        return [phase, reason, message].filter((word) => word !== undefined).join(", ");
      };
      const late = { phase: "Failed", reason: "DeadlineExceeded", message: "ran for 2h" } as const;
      same(
        [
          next("Succeeded", late, {}),
          next("Succeeded", { phase: "Running", reason: "Draining" }, {}),
        ],
        ["Failed, DeadlineExceeded, ran for 2h", "Succeeded"],
      );
    },
  );

  hiddenCase(
    lab,
    "conditions",
    {
      en: "The conditions name other containers and readiness gates",
      zh: "condition 能列出其他名字的容器和就绪门控",
    },
    (t, same) => {
      const { containersReadyCondition, readyCondition, initializedCondition } =
        t.student.conditions;
      const pod = manifest(["db", "cache"], {
        initContainers: [{ name: "seed" }, sidecar("vault")],
        readinessGates: [{ conditionType: "warm" }, { conditionType: "synced" }],
      });
      const ready = { seed: "ended 0", vault: "started", db: "started", cache: "started" };
      same(
        conditionInWords(
          containersReadyCondition(pod, statusesOf({ vault: "started", db: "running" }), "Running"),
        ),
        "False, ContainersNotReady: containers with unknown status: [cache], containers with unready status: [db]",
      );
      same(
        conditionInWords(
          readyCondition(pod, statusesOf(ready), "Running", [{ type: "warm", status: "True" }]),
        ),
        'False, ReadinessGatesNotReady: corresponding condition of pod readiness gate "synced" does not exist.',
      );
      same(
        conditionInWords(initializedCondition(pod, statusesOf({ seed: "running" }), "Pending")),
        "False, ContainersNotInitialized: containers with unknown status: [vault], containers with incomplete status: [seed]",
      );
    },
  );

  hiddenCase(
    lab,
    { stage: "start", name: "sync" },
    {
      en: "syncPod starts other containers, and replaces one whose image has changed",
      zh: "syncPod 能启动其他容器，并替换镜像已变更的容器",
    },
    async (t, same) => {
      const one = new OnePod(t);
      const version = (image: string) =>
        manifest(
          [
            { name: "db", image },
            { name: "cache", image: "web:1" },
          ],
          {},
          { name: "shop", uid: "uid-shop" },
        );
      await one.pass(version("web:2"));
      await one.pass(version("slow:1"));
      same(
        one.calls.filter((call) => /^(start|stop)Container/.test(call)),
        ["startContainer db", "startContainer cache", "stopContainer db", "startContainer db"],
      );
    },
  );

  hiddenCase(
    lab,
    { stage: "sync", name: "start-errors" },
    {
      en: "syncPod reports the start errors of other containers",
      zh: "syncPod 能报告其他容器的启动错误",
    },
    async (t, same) => {
      const one = new OnePod(t);
      const containers = [
        { name: "db", image: "fails:1" },
        { name: "cache", image: "missing:1" },
      ];
      const pod = manifest(containers, {}, { name: "shop", uid: "uid-shop" });
      const passes: string[][] = [];
      for (const wait of [0, 700, 4_000, 7_000]) {
        await one.sim.advance(wait);
        passes.push((await one.pass(pod)).sort());
      }
      same(passes, [
        ["cache: ErrImagePull"],
        ["cache: ImagePullBackOff"],
        ["cache: ImagePullBackOff", "db: CrashLoopBackOff"],
        ["cache: ErrImagePull"],
      ]);
    },
  );

  hiddenCase(
    lab,
    "sources",
    { en: "PodConfig reports the changes to other pods", zh: "PodConfig 能报告其他 Pod 的变化" },
    (t, same) => {
      const config = new t.student.pod_sources.PodConfig("node-7");
      const pod = (name: string, metadata: Pod["metadata"] = {}) =>
        manifest(["db"], {}, { name, uid: `id-${name}`, ...metadata });
      config.set(
        "api",
        ["cart", "mail", "shop", "tax"].map((name) => pod(name)),
      );

      const next = [
        pod("cart", { labels: { tier: "gold" } }),
        pod("mail", { deletionTimestamp: timestamp(9_000) }),
        pod("tax"),
        pod("wiki"),
      ];
      same(updatesInWords(config.set("api", next)), [
        "ADD wiki",
        "DELETE mail",
        "REMOVE shop",
        "UPDATE cart",
      ]);

      same(
        ["id-cart", "id-shop"].map((uid) => config.get(uid)?.metadata?.labels),
        [{ tier: "gold" }, undefined],
      );
      same(
        config
          .pods()
          .map(({ metadata }) => metadata?.name)
          .sort(),
        ["cart", "mail", "tax", "wiki"],
      );
    },
  );

  hiddenCase(
    lab,
    "relist",
    { en: "relist reports the changes in other pods", zh: "relist 能报告其他 Pod 的变化" },
    async (t, same) => {
      const one = new OnePod(t);
      const pleg = new t.student.pleg.Pleg(one.runtime);
      const relist = async () => (await pleg.relist()).map(({ type, pod }) => `${type} ${pod}`);
      await one.pass(workerPod("batch", "fails:1"));
      await one.pass(workerPod("wiki", "web:2"));
      same((await relist()).length, 4);
      await one.sim.advance(800);
      same([await relist(), await relist()], [["ContainerDied id-batch"], []]);
    },
  );

  hiddenCase(
    lab,
    { stage: "wake", name: "loop" },
    { en: "The sync loop restarts and removes other pods", zh: "同步循环能重启和移除其他 Pod" },
    async (t, same) => {
      const { one, kubelet, synced, run } = bareKubelet(t);
      const batch = workerPod("batch", "job:1");
      const wiki = workerPod("wiki", "web:2");
      run();
      kubelet.update("api", [batch, wiki]);
      await synced(2_500);
      kubelet.update("api", [batch]);
      await synced(3_000);
      const states = async (of: Pod) => (await one.look(of)).containers.map(({ state }) => state);
      same(
        { batch: (await states(batch))[0], wiki: await states(wiki) },
        { batch: "running", wiki: [] },
      );
    },
  );

  hiddenCase(
    lab,
    { stage: "loop", name: "all-sources" },
    {
      en: "A restarted kubelet removes other pods only when every source has reported",
      zh: "kubelet 重启后，同样要等所有来源都上报才清理其他 Pod",
    },
    async (t, same) => {
      const { one, kubelet, synced, run } = bareKubelet(t, ["file", "api"]);
      const batch = workerPod("batch", "web:1");
      const wiki = workerPod("wiki", "web:2");
      for (const pod of [batch, wiki]) await one.pass(pod);
      const listPods = async () =>
        (await one.runtime.listPodSandbox()).map(({ metadata }) => metadata.name).sort();
      run();
      kubelet.update("api", [wiki]);
      await synced(4_200);
      same(await listPods(), ["batch", "wiki"]);
      kubelet.update("file", []);
      await synced(2_000);
      same(await listPods(), ["wiki"]);
    },
  );

  hiddenCase(
    lab,
    "ending",
    {
      en: "Other pods stop in order, within their grace period",
      zh: "其他 Pod 同样在宽限期内按顺序停止",
    },
    async (t, same) => {
      const db = {
        name: "db",
        image: "slow:1",
        lifecycle: { preStop: { sleep: { seconds: 3 } } },
        startupProbe: { terminationGracePeriodSeconds: 11 },
      };
      const pod = manifest([db, "cache"], {
        initContainers: [sidecar("vault", { image: "stubborn:1" })],
        terminationGracePeriodSeconds: 17,
      });
      const { gracePeriodOf } = t.student.termination;
      same([gracePeriodOf(pod, db, "startup"), gracePeriodOf(pod, db, "liveness")], [11000, 17000]);
      same(await endsOf(new OnePod(t), pod), ["0 s: cache", "7 s: db", "17 s: vault"]);
    },
  );

  hiddenCase(
    lab,
    "eviction",
    {
      en: "Other thresholds are met at the right amounts and times",
      zh: "其他阈值同样在正确的余量和时刻被触发",
    },
    (t, same) => {
      const { thresholdsMet, thresholdsMetGracePeriod } = t.student.eviction;
      const thresholds = t.student.thresholds.parseThresholds({
        evictionSoft: { "memory.available": "15%" },
        evictionSoftGracePeriod: { "memory.available": "45s" },
        evictionMinimumReclaim: { "memory.available": "1Gi" },
      });
      const met = (left: string, withMinReclaim: boolean) =>
        thresholdsMet(thresholds, leftOf({ "memory.available": `${left} of 20Gi` }), withMinReclaim)
          .length;
      same(
        [met("2900Mi", false), met("3500Mi", false), met("3500Mi", true), met("4200Mi", true)],
        [1, 0, 1, 0],
      );
      const since = new Map(thresholds.map((threshold) => [threshold, 7_000]));
      same(
        [51_999, 52_000].map((now) => thresholdsMetGracePeriod(since, now).length),
        [0, 1],
      );
    },
  );
}
