import type { Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { manifest } from "./forms";
import { containersOf, NodeWorld, podOf, type NodeOptions } from "./node";
import { OnePod } from "./one-pod";
import type { Builder, Context } from "./student";
import { bareKubelet } from "./waking";

/** A node with the student's kubelet, whose memory does not outlive a crash. */
export function nodeOf(t: Context, options: Omit<NodeOptions, "newKubelet"> = {}): NodeWorld {
  return new NodeWorld(t.sim(), {
    newKubelet: () => t.afresh().new_kubelet.newKubelet,
    ...options,
  });
}

/** `Running: app running, log CrashLoopBackOff` */
export function inWords(pod: Pod | undefined): string {
  if (pod === undefined) return "not there";
  const containers = (pod.status?.containerStatuses ?? []).map(({ name, state = {} }) => {
    const word = state.waiting?.reason ?? (state.terminated && "ended") ?? "running";
    return `${name} ${word}`;
  });
  return [
    pod.status?.phase ?? "no phase",
    ...(containers.length > 0 ? [containers.join(", ")] : []),
  ].join(": ");
}

/** The events of a real pod's life. */
export function eventTests(lab: Builder): void {
  lab.test(
    "loop.events",
    {
      en: "relist detects changes by comparing consecutive listings",
      zh: "relist 通过对比前后两次列举发现变化",
    },
    async (t) => {
      const one = new OnePod(t);
      const pleg = new t.student.pleg.Pleg(one.runtime);
      const relist = async () => (await pleg.relist()).map(({ type }) => type).sort();
      const pod = manifest([{ name: "app", image: "job:1" }]);
      await one.pass(pod);
      const started = await relist();
      const quiet = await relist();
      await one.sim.advance(3_500);
      const ended = await relist();
      const [sandbox] = (await one.look(pod)).sandboxes;
      await one.runtime.removePodSandbox(sandbox?.id ?? "");
      t.expect(
        { started, quiet, ended, removed: await relist() },
        {
          en: 'relist() was called four times: after the sandbox and its container started (shown as "started"), with no change ("quiet"), after the container exited ("ended"), and after both were removed ("removed"). The sandbox was never seen to exit, so its removal should also produce ContainerDied',
          zh: "测试调用了四次 relist()：沙箱和 app 启动后（started）、没有变化时（quiet）、app 退出后（ended）、两者都被删除后（removed）。此前没有观察到沙箱退出，所以删除沙箱时还应产生 ContainerDied",
        },
      ).toEqual({
        started: ["ContainerStarted", "ContainerStarted"],
        quiet: [],
        ended: ["ContainerDied"],
        removed: ["ContainerDied", "ContainerRemoved", "ContainerRemoved"],
      });
    },
  );
}

/** The sync loop on a whole node. */
export function loopTests(lab: Builder): void {
  lab.test(
    "loop.runs",
    {
      en: "A pod assigned to the node runs, and its status is reported to the API server",
      zh: "分配到节点的 Pod 会运行，其状态会上报给 API Server",
    },
    async (t) => {
      const node = nodeOf(t);
      await node.create(podOf("web", { app: "web:1" }));
      await node.sim.advance(2_000);
      t.expect(inWords(node.pod("web")), {
        en: "Two seconds after the pod was created, the API should show the pod and its container as running",
        zh: "Pod 创建 2 秒后，API 中的 Pod 和容器都应显示为运行中",
      }).toEqual("Running: app running");
    },
  );

  lab.test(
    "loop.restarts",
    {
      en: "The kubelet detects that a container has exited, and restarts it",
      zh: "容器退出后，kubelet 能发现并重启它",
    },
    async (t) => {
      const node = nodeOf(t);
      await node.create(podOf("web", { app: "job:1" }));
      await node.sim.advance(6_000);
      const restarts = node.pod("web")?.status?.containerStatuses?.[0]?.restartCount;
      t.expect(restarts, {
        en: "The container exits after 3 s. At 6 s its restartCount should be 1. The runtime sends no notification, so the kubelet has to poll",
        zh: "容器运行 3 秒后退出，第 6 秒时它的 restartCount 应为 1。运行时不会主动通知，kubelet 必须自己轮询",
      }).toEqual(1);
    },
  );

  lab.test(
    "loop.retries",
    {
      en: "A container that could not be started is retried later",
      zh: "未能启动的容器稍后会重试",
    },
    async (t) => {
      const node = nodeOf(t);
      await node.create(podOf("web", { app: "fails:1" }));
      await node.sim.advance(4_000);
      const waiting = inWords(node.pod("web"));
      await node.sim.advance(12_000);
      const restarts = node.pod("web")?.status?.containerStatuses?.[0]?.restartCount;
      t.expect(
        { waiting, restarts },
        {
          en: "The container exits 0.5 s after each start. It should be in CrashLoopBackOff at 4 s, and have restarted twice by 16 s",
          zh: "容器每次启动 0.5 秒后退出。第 4 秒时它应处于 CrashLoopBackOff，到第 16 秒时应已重启两次",
        },
      ).toEqual({ waiting: "Running: app CrashLoopBackOff", restarts: 2 });
    },
  );

  lab.test(
    "loop.unwell",
    {
      en: "A container that fails its liveness probe is restarted",
      zh: "存活探针失败的容器会被重启",
    },
    async (t) => {
      const { one, probes, kubelet, synced } = bareKubelet(t);
      const pod = manifest(["app"]);
      kubelet.update("api", frozen([pod]));
      await synced(1_000);
      const [first] = (await one.look(pod)).containers;
      one.sim.note("app fails its liveness probe");
      probes.resultsOf(pod).liveness.set(first?.id ?? "", "failure");
      kubelet.wake("uid-web");
      await synced(3_000);
      const { containers } = await one.look(pod);
      t.expect(
        containers.map(({ state }) => state),
        {
          en: "The liveness result of a running container became failure, and its pod was woken. Three seconds later, a new container should have replaced it. Container states, newest first",
          zh: "运行中容器的存活探针结果变为 failure，它的 Pod 随即被唤醒。3 秒后，应已有新容器取代它。各容器的状态（从新到旧）",
        },
      ).toEqual(["running", "exited"]);
    },
  );

  lab.test(
    "loop.deleted",
    {
      en: "A deleted pod is stopped first, and only then disappears from the API",
      zh: "删除 Pod 时，先停止容器，再从 API 中移除 Pod",
    },
    async (t) => {
      const node = nodeOf(t);
      await node.create(podOf("web", { app: "slow:1" }));
      await node.sim.advance(2_000);
      await node.delete("web");
      await node.sim.advance(2_000);
      const during = [inWords(node.pod("web")), ...(await node.running())];
      await node.sim.advance(6_000);
      t.expect(
        { during, after: [inWords(node.pod("web")), ...(await node.running())] },
        {
          en: 'The container "app" takes 4 s to exit. The pod should still be in the API and running 2 s after kubectl delete (shown as "during"), and be gone after 8 s ("after")',
          zh: "容器 app 退出需要 4 秒。kubectl delete 之后 2 秒（during），Pod 应仍在 API 中且在运行；8 秒后（after）应已消失",
        },
      ).toEqual({ during: ["Running: app running", "app"], after: ["not there"] });
    },
  );

  lab.test(
    "loop.finished",
    {
      en: "A pod that has succeeded does not run again",
      zh: "已经成功结束的 Pod 不会再运行",
    },
    async (t) => {
      const node = nodeOf(t);
      const spec = {
        restartPolicy: "OnFailure" as const,
        containers: containersOf({ app: "job:1" }),
      };
      await node.create(podOf("web", {}, { spec }));
      await node.sim.advance(5_000);
      node.sim.note("the node is cleaned up: the sandbox with its container is removed");
      for (const { id } of await node.runtime.listPodSandbox())
        await node.runtime.removePodSandbox(id);
      await node.sim.advance(3_000);
      t.expect([node.pod("web")?.status?.phase, ...(await node.running())], {
        en: "The pod succeeded, and its sandbox was then removed from the node. Its phase should stay Succeeded, and no container should be running",
        zh: "Pod 成功结束后，它的沙箱被从节点上清理。phase 应保持 Succeeded，且不应有容器在运行",
      }).toEqual(["Succeeded"]);
    },
  );

  lab.test(
    "loop.static",
    {
      en: "A static pod runs without the API server, and appears in the API later",
      zh: "静态 Pod 不依赖 API Server 就能运行，之后再显示在 API 里",
    },
    async (t) => {
      const node = nodeOf(t, { sources: ["api", "file"] });
      node.world.process.crash();
      node.setFiles([podOf("etcd", { etcd: "web:1" })]);
      await node.sim.advance(3_000);
      const alone = await node.running();
      node.world.process.restart();
      await node.sim.advance(15_000);
      t.expect(
        { alone, mirror: inWords(node.pod("etcd-node-1")), after: await node.running() },
        {
          en: 'A static pod manifest is added while the API server is down. The pod\'s container should be running within 3 s (shown as "alone"). Once the API server is back, a mirror pod should appear in the API ("mirror"), and no second container should start ("after")',
          zh: "API Server 停机期间，节点上新增了一份静态 Pod 清单。容器应在 3 秒内运行（alone）。API Server 恢复后应出现镜像 Pod（mirror），且仍只有一个容器在运行（after）",
        },
      ).toEqual({ alone: ["etcd"], mirror: "Running: etcd running", after: ["etcd"] });
    },
  );
}

/** A kubelet that starts on a node where pods are already running. */
export function kubeletRestartTests(lab: Builder): void {
  lab.test(
    "loop.crash",
    {
      en: "Restarting the kubelet does not affect running containers",
      zh: "kubelet 重启，容器不受影响",
    },
    async (t) => {
      const node = nodeOf(t);
      await node.create(podOf("web", { app: "web:1" }));
      await node.sim.advance(2_000);
      const before = await node.runtime.listContainers();
      node.kubelet.crash();
      await node.sim.advance(1_000);
      node.kubelet.restart();
      await node.sim.advance(5_000);
      const after = await node.runtime.listContainers();
      const same = (list: typeof before) =>
        list.map(({ id, state }) => `${id === before[0]?.id ? "the first" : "another"}: ${state}`);
      t.expect(same(after), {
        en: "The original container should still be running 5 s after the kubelet restarts. Until the API server has sent its list, the kubelet must not assume that a pod was deleted",
        zh: "kubelet 重启 5 秒后，原来的容器应仍在运行。收到 API Server 的列表之前，kubelet 不能认为 Pod 已被删除",
      }).toEqual(["the first: CONTAINER_RUNNING"]);
    },
  );

  lab.test(
    "loop.orphan",
    {
      en: "When the kubelet restarts, it stops pods that were deleted while it was down",
      zh: "kubelet 恢复后，会停止它停机期间被删除的 Pod",
    },
    async (t) => {
      const node = nodeOf(t);
      await node.create(podOf("web", { app: "web:1" }));
      await node.create(podOf("db", { app: "web:1" }));
      await node.sim.advance(2_000);
      node.kubelet.crash();
      await node.delete("web", 0);
      await node.sim.advance(1_000);
      node.kubelet.restart();
      await node.sim.advance(5_000);
      t.expect(
        (await node.runtime.listPodSandbox()).map(({ metadata }) => metadata.name),
        {
          en: 'The pods "web" and "db" were running, and "web" was force-deleted while the kubelet was down. Five seconds after the kubelet restarts, only the sandbox of "db" should remain',
          zh: "Pod web 和 db 原本都在运行，kubelet 停机期间 web 被强制删除。kubelet 重启 5 秒后，节点上应只剩 db 的沙箱",
        },
      ).toEqual(["db"]);
    },
  );

  lab.test(
    "loop.orphan-grace",
    {
      en: "An orphaned pod gets time to exit before its sandbox is removed",
      zh: "清理遗留的 Pod 时，先等容器退出，再删除沙箱",
    },
    async (t) => {
      const { one, kubelet, synced, run } = bareKubelet(t);
      await one.pass(manifest([{ name: "app", image: "slow:1" }]));
      run();
      kubelet.update("api", []);
      await synced(2_500);
      const containers = await one.runtime.listContainers();
      t.expect(
        containers.map(({ state }) => state),
        {
          en: "A running pod is in no source, and its container takes 4 s to exit. Removing the sandbox would kill it, so it should still be running after 2.5 s. Container states",
          zh: "一个运行中的 Pod 不在任何来源里，它的容器退出需要 4 秒。删除沙箱会直接杀死容器，所以 2.5 秒后容器应仍在运行。容器状态",
        },
      ).toEqual(["CONTAINER_RUNNING"]);
    },
  );
}
