import { RpcError, type CRIContainerState, type Pod, type PodStatus } from "@reconcile/api";
import { wrapped } from "@/labs/world/wrapped";
import { frozen } from "@/labs/world/testing/given";
import { manifest } from "./forms";
import { OnePod } from "./one-pod";
import { ScriptedRuntime } from "./scripted-runtime";
import type { Builder, Context, Modules } from "./student";

type Parts = ConstructorParameters<Modules["kubelet"]["Kubelet"]>[0];

const podOf = (name: string, image = "web:1", spec: Partial<NonNullable<Pod["spec"]>> = {}): Pod =>
  manifest([{ name: "app", image }], spec, { name, uid: name });

/** The student's Kubelet without an API server. `synced(ms)` lets time pass and returns the pods that were synced since its last call, such as `web at 4 s`. */
export function bareKubelet(t: Context, sources: Parts["sources"] = ["api"]) {
  const one = new OnePod(t);
  const { clock } = one.sim;
  const reports = new Set<string>();
  const unanswered = () => new Promise<never>(() => {});
  const pods = { create: unanswered, delete: unanswered, get: unanswered, patch: unanswered };
  class Statuses extends t.student.status_manager.StatusManager {
    override set(pod: Pod, status: PodStatus): void {
      reports.add(`${pod.metadata?.name} at ${clock.now() / 1_000} s`);
      super.set(pod, status);
    }
  }
  const probes = new t.student.probe_manager.ProbeManager({
    clock,
    podStatus: () => undefined,
    probe: async () => "success",
    onChange() {},
  });
  const kubelet = new t.student.kubelet.Kubelet({
    config: new t.student.pod_sources.PodConfig("node-1"),
    sources,
    node: one.node,
    statuses: new Statuses(clock, () => pods),
    probes,
  });
  const synced = async (ms: number) => {
    await one.sim.advance(ms);
    const seen = [...reports].sort();
    reports.clear();
    return seen;
  };
  const run = () => one.sim.spawn("kubelet", () => ({ start: () => kubelet.run() }));
  return { one, probes, kubelet, synced, run };
}

/** Every state change that a listing can show. */
export function transitionTests(lab: Builder): void {
  lab.test(
    "loop.transitions",
    {
      en: "Every state change produces an event with the pod's uid and the container's id",
      zh: "每次状态变化都会产生事件，并带上 Pod 的 uid 和容器 ID",
    },
    async (t) => {
      const scripted = new ScriptedRuntime();
      let isDown = false;
      const runtime = wrapped(scripted, async (_call, _args, run) => {
        if (isDown) throw new RpcError("UNAVAILABLE", "the runtime is restarting");
        return run();
      });
      const put = (states: Record<string, CRIContainerState | undefined>) => {
        scripted.containers.clear();
        for (const [name, state] of Object.entries(states)) {
          const container = { name, image: "web:1" };
          const config = t.student.pod_config.containerConfigOf(podOf(`pod-${name}`), container, 0);
          if (state) scripted.putContainer(name, config, { state });
        }
      };
      const [running, exited, unknown] = [
        "CONTAINER_RUNNING",
        "CONTAINER_EXITED",
        "CONTAINER_UNKNOWN",
      ] as const;
      for (const [before, now, expected] of [
        [undefined, exited, ["ContainerDied"]],
        [undefined, unknown, ["ContainerChanged"]],
        [running, unknown, ["ContainerChanged"]],
        [unknown, running, ["ContainerStarted"]],
        [unknown, exited, ["ContainerDied"]],
        [unknown, unknown, []],
        [exited, exited, []],
        [exited, undefined, ["ContainerRemoved"]],
        [running, undefined, ["ContainerDied", "ContainerRemoved"]],
        [unknown, undefined, ["ContainerDied", "ContainerRemoved"]],
      ] as const) {
        const pleg = new t.student.pleg.Pleg(runtime);
        put({ a: running, b: before, c: before });
        await pleg.relist();
        isDown = true;
        const whileDown = await pleg.relist();
        isDown = false;
        put({ a: running, b: now, c: now });
        const events = [...whileDown, ...(await pleg.relist()), ...(await pleg.relist())];
        for (const id of ["b", "c"]) {
          t.expect(
            events.filter((event) => event.id === id).map(({ type, pod }) => `${type} in ${pod}`),
            {
              en: `The container ${id} in pod-${id} changes from ${before ?? "absent"} to ${now ?? "absent"}, and relist returned the wrong events. The test also makes one listing fail before the change, and lists again after it. Neither should add events`,
              zh: `pod-${id} 的容器 ${id} 从 ${before ?? "不存在"} 变为 ${now ?? "不存在"}，relist 返回的事件不正确。测试还在变化前让列举失败一次，在变化后多列举一次，这两次都不应产生事件`,
            },
          ).toEqual(expected.map((type) => `${type} in pod-${id}`));
        }
      }
    },
  );
}

/** When the kubelet wakes a pod, tested without the rest of the node. */
export function wakingTests(lab: Builder): void {
  lab.test(
    "loop.updates",
    { en: "update wakes every pod that has changed", zh: "update 唤醒每个有变化的 Pod" },
    async (t) => {
      const { one, probes, kubelet, synced } = bareKubelet(t);
      const results = probes.resultsOf(podOf("old"));
      const gated = podOf("gated", "web:1", { readinessGates: [{ conditionType: "lb" }] });
      const status = { conditions: [{ type: "lb", status: "True" as const }] };
      kubelet.update("api", frozen([podOf("plain"), gated, podOf("web"), podOf("old")]));
      t.expect(await synced(1_000), {
        en: "update was called with four new pods, and run() was never called. All four should be synced immediately",
        zh: "未调用 run()，直接向 update 传入四个新 Pod。四个 Pod 都应立即同步",
      }).toEqual(["gated at 0 s", "old at 0 s", "plain at 0 s", "web at 0 s"]);
      kubelet.update(
        "api",
        frozen([{ ...podOf("plain"), status }, { ...gated, status }, podOf("web", "web:2")]),
      );
      const second = await synced(1_000);
      for (const name of ["gated", "web"]) {
        t.expect(second, {
          en: 'The pod "gated" has a readiness gate and a new status, and "web" has a new image. Both should be synced',
          zh: "带就绪门控的 Pod gated 状态变了，web 的镜像变了。两者都应当同步",
        }).toContain(`${name} at 1 s`);
      }
      t.expect((await one.look(podOf("old"))).sandboxes.length, {
        en: 'The pod "old" was missing from the second update, so its sandbox should have been removed. Sandboxes remaining',
        zh: "Pod old 不在第二次 update 中，它的沙箱应已被删除。剩余的沙箱数",
      }).toBe(0);
      t.expect(probes.resultsOf(podOf("old")) === results, {
        en: 'The probe manager still tracks the removed pod "old". #remove should call probes.remove',
        zh: "探针管理器仍保留着已删除的 Pod old。#remove 应调用 probes.remove",
      }).toBe(false);
    },
  );

  lab.test(
    "loop.period",
    {
      en: "run wakes a pod within a second of an event",
      zh: "事件发生后，run 在一秒内唤醒对应的 Pod",
    },
    async (t) => {
      const { kubelet, synced, run } = bareKubelet(t);
      run();
      await synced(500);
      kubelet.update("api", [podOf("a", "job:1"), podOf("b", "job:1"), podOf("web")]);
      await synced(2_900);
      t.expect(await synced(1_000), {
        en: 'run() starts at 0 s. The containers of the pods "a" and "b" exit at 3.5 s, and "web" keeps running. The relist at 4 s should sync only "a" and "b"',
        zh: "run() 从第 0 秒开始。Pod a 和 b 的容器在 3.5 秒时退出，Pod web 一直运行。第 4 秒的 relist 应只触发 a 和 b 的同步",
      }).toEqual(["a at 4 s", "b at 4 s"]);
    },
  );

  lab.test(
    "loop.retry-period",
    {
      en: "A pod is synced every 10 s while one of its containers cannot start",
      zh: "只要还有容器不能启动，就每 10 秒再唤醒一次 Pod",
    },
    async (t) => {
      const { kubelet, synced } = bareKubelet(t);
      kubelet.update("api", [podOf("a", "missing:1"), podOf("b", "missing:1"), podOf("web")]);
      await synced(1);
      t.expect(await synced(25_000), {
        en: 'The images of the pods "a" and "b" cannot be pulled, and "web" is running. Over the next 25 s, only "a" and "b" should be synced again, every 10 s',
        zh: "Pod a 和 b 的镜像无法拉取，web 正常运行。之后的 25 秒内，应只有 a 和 b 每 10 秒重新同步一次",
      }).toEqual(["a at 10 s", "a at 20 s", "b at 10 s", "b at 20 s"]);
    },
  );
}

/** When a kubelet with several sources may remove a pod. */
export function allSourcesTests(lab: Builder): void {
  lab.test(
    "loop.all-sources",
    {
      en: "Orphaned pods are removed only after every source has reported",
      zh: "所有来源都上报过之后，才清理遗留的 Pod",
    },
    async (t) => {
      const { one, kubelet, synced, run } = bareKubelet(t, ["api", "file"]);
      for (const name of ["a", "b"]) await one.pass(podOf(name));
      const left = async () =>
        (await one.runtime.listPodSandbox({ state: "SANDBOX_READY" })).length;
      run();
      kubelet.update("file", []);
      kubelet.update("file", []);
      await synced(2_500);
      t.expect(await left(), {
        en: "Two pods were already running when the kubelet started. Only the file source has sent its list so far (twice), so both should keep running. Pods running",
        zh: "kubelet 启动前已有两个 Pod 在运行。目前只有 file 来源上报过（两次），所以两者都应继续运行。运行中的 Pod 数",
      }).toBe(2);
      kubelet.update("api", []);
      await synced(1_000);
      t.expect(await left(), {
        en: "The api source has now reported an empty list too, so both pods should stop within a second. Pods running",
        zh: "api 来源也上报了空列表，所以两个 Pod 都应在一秒内停止。运行中的 Pod 数",
      }).toBe(0);
    },
  );
}
