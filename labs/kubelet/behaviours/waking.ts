import { RpcError, type CRIContainerState, type Pod, type RuntimeService } from "@reconcile/api";
import { manifest } from "./forms";
import { OnePod } from "./one-pod";
import type { Builder, Context, Modules } from "./student";

type Parts = ConstructorParameters<Modules["kubelet"]["Kubelet"]>[0];

const podOf = (name: string, image = "web:1", spec: Partial<NonNullable<Pod["spec"]>> = {}): Pod =>
  manifest([{ name: "app", image }], spec, { name, uid: name });

/** The student's Kubelet without an API server. `synced(ms)` lets time pass and returns the pods that were synced since its last call, such as `web at 4 s`. */
function bareKubelet(t: Context, sources: Parts["sources"] = ["api"]) {
  const one = new OnePod(t);
  const { clock } = one.sim;
  const reports = new Set<string>();
  const statuses: Partial<Parts["statuses"]> = {
    statusOf: () => ({}),
    podOf: () => undefined,
    set: ({ metadata }) => void reports.add(`${metadata?.name} at ${clock.now() / 1_000} s`),
    finish() {},
    forget() {},
  };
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
    statuses: statuses as Parts["statuses"],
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

/** When stage 9 wakes a pod, tested without the rest of the node. */
export function wakingTests(lab: Builder): void {
  lab.test(
    "loop.transitions",
    {
      en: "Every change of state has its event, with the pod and the id",
      zh: "每种状态变化都有对应的事件，并带上 Pod 和 id",
    },
    async (t) => {
      let listed: Record<string, CRIContainerState | undefined> | undefined = {};
      const runtime = {
        listPodSandbox: async () => [],
        listContainers: async () => {
          if (listed === undefined) throw new RpcError("UNAVAILABLE", "the runtime is restarting");
          return Object.entries(listed).flatMap(([id, state]) =>
            state
              ? [{ id, state, labels: { [t.student.pod_config.podUidLabel]: `pod-${id}` } }]
              : [],
          );
        },
      } as unknown as RuntimeService;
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
        listed = { a: running, b: before, c: before };
        await pleg.relist();
        listed = undefined;
        const whileDown = await pleg.relist();
        listed = { a: running, b: now, c: now };
        const events = [...whileDown, ...(await pleg.relist()), ...(await pleg.relist())];
        for (const id of ["b", "c"])
          t.expect(
            events.filter((event) => event.id === id).map(({ type, pod }) => `${type} in ${pod}`),
            {
              en: `The events for the container ${id} of the pod pod-${id}, which goes from ${before ?? "absent"} to ${now ?? "absent"}. One list fails in between, and one more follows`,
              zh: `Pod pod-${id} 的容器 ${id} 从 ${before ?? "不存在"} 变为 ${now ?? "不存在"} 时的事件。中间有一次列举失败，之后又列举了一次`,
            },
          ).toEqual(expected.map((type) => `${type} in pod-${id}`));
      }
    },
  );

  lab.test(
    "loop.updates",
    { en: "update wakes every pod that has changed", zh: "update 唤醒每个有变化的 Pod" },
    async (t) => {
      const { one, probes, kubelet, synced } = bareKubelet(t);
      const results = probes.resultsOf(podOf("old"));
      const gated = podOf("gated", "web:1", { readinessGates: [{ conditionType: "lb" }] });
      const status = { conditions: [{ type: "lb", status: "True" as const }] };
      kubelet.update("api", [podOf("plain"), gated, podOf("web"), podOf("old")]);
      t.expect(await synced(1_000), {
        en: "The pods that were synced after an update with four new pods. run() has not been started",
        zh: "update 给出四个新 Pod 之后，同步过的 Pod。此时没有调用 run()",
      }).toEqual(["gated at 0 s", "old at 0 s", "plain at 0 s", "web at 0 s"]);
      kubelet.update("api", [
        { ...podOf("plain"), status },
        { ...gated, status },
        podOf("web", "web:2"),
      ]);
      const second = await synced(1_000);
      for (const name of ["gated", "web"])
        t.expect(second, {
          en: "The pod gated, which has a readiness gate, has a new status, and web has a new image. Both should be synced",
          zh: "带就绪门控的 Pod gated 状态变了，web 的镜像变了。两者都应当同步",
        }).toContain(`${name} at 1 s`);
      t.expect((await one.look(podOf("old"))).sandboxes.length, {
        en: "The sandboxes of the pod old, which was missing from the second update. It should have been removed",
        zh: "Pod old 不在第二次 update 里，应当已被删除。它还剩下的沙箱数",
      }).toBe(0);
      t.expect(probes.resultsOf(podOf("old")) === results, {
        en: "Whether the probe manager still knows the removed pod old. #remove should call probes.remove",
        zh: "探针管理器是否还记得已删除的 Pod old。#remove 应当调用 probes.remove",
      }).toBe(false);
    },
  );

  lab.test(
    "loop.period",
    {
      en: "run wakes the pods of all events within a second",
      zh: "run 在一秒之内唤醒所有事件涉及的 Pod",
    },
    async (t) => {
      const { kubelet, synced, run } = bareKubelet(t);
      run();
      await synced(500);
      kubelet.update("api", [podOf("a", "job:1"), podOf("b", "job:1"), podOf("web")]);
      await synced(2_900);
      t.expect(await synced(1_000), {
        en: "run() began at 0 s, and the containers of the pods a and b exit at 3.5 s. The pod web keeps running. The pods that were synced between 3.4 s and 4.4 s",
        zh: "run() 从 0 秒开始，Pod a 和 b 的容器在 3.5 秒时退出，Pod web 一直运行。3.4 秒到 4.4 秒之间同步过的 Pod",
      }).toEqual(["a at 4 s", "b at 4 s"]);
    },
  );

  lab.test(
    "loop.retry-period",
    {
      en: "A pod is woken again every 10 s, as long as a container cannot start",
      zh: "只要还有容器不能启动，就每 10 秒再唤醒一次 Pod",
    },
    async (t) => {
      const { kubelet, synced } = bareKubelet(t);
      kubelet.update("api", [podOf("a", "missing:1"), podOf("b", "missing:1"), podOf("web")]);
      await synced(1);
      t.expect(await synced(25_000), {
        en: "The images of the pods a and b cannot be pulled, and web runs. The pods that were synced again in the next 25 s",
        zh: "Pod a 和 b 的镜像拉不下来，web 正常运行。之后 25 秒内再次同步过的 Pod",
      }).toEqual(["a at 10 s", "a at 20 s", "b at 10 s", "b at 20 s"]);
    },
  );

  lab.test(
    "loop.all-sources",
    {
      en: "Unwanted pods are removed only when every source has reported",
      zh: "所有来源都上报之后，才删除不需要的 Pod",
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
        en: "Two pods are left from before the kubelet started. Only the source file has reported, twice. The pods that still run",
        zh: "kubelet 启动之前就有两个 Pod 在运行。只有来源 file 上报过，共两次。还在运行的 Pod 数",
      }).toBe(2);
      kubelet.update("api", []);
      await synced(1_000);
      t.expect(await left(), {
        en: "Now the source api has reported too, with an empty list. The pods that still run a second later",
        zh: "来源 api 也上报了，列表为空。一秒之后还在运行的 Pod 数",
      }).toBe(0);
    },
  );
}
