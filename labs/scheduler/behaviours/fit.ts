import type { FilterPlugin, PreFilterPlugin } from "@reconcile/api";
import { MapCycleState } from "../framework/cycle_state";
import { container, node, pod } from "@/labs/world/manifests";
import { Scene } from "./scene";
import type { Builder } from "./student";

export function fitTests(lab: Builder): void {
  lab.test(
    "filter.fit",
    {
      en: "A pod fits if the requests of all pods stay within the node's allocatable amount",
      zh: "所有 Pod 的请求之和不超过节点可分配的量，Pod 才放得下",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("free"), node("exact"), node("full")],
        [
          pod("a", { cpu: "1", on: "free" }),
          pod("b", { cpu: "3", on: "exact" }),
          pod("c", { cpu: "3001m", on: "full" }),
        ],
      );
      t.expect(scene.filter(new t.student.fit.Fit(), pod("web", { cpu: "1" })), {
        en: "The pod requests 1 CPU. Three nodes have 4 CPUs, of which 1, 3 and 3.001 are already requested",
        zh: "节点有 4 个 CPU，已经分别请求掉 1、3、3.001 个；Pod 请求 1 个",
      }).toEqual({ free: "fits", exact: "fits", full: "Unschedulable: Insufficient cpu" });
    },
  );

  lab.test(
    "filter.fit-not-requested",
    { en: "What a pod does not request is never missing", zh: "Pod 没有请求的资源不算不足" },
    (t) => {
      const over = node("over", { memory: "1Gi" });
      const scene = new Scene(t, [over], [pod("a", { memory: "2Gi", on: "over" })]);
      const plugin = new t.student.fit.Fit();
      t.expect(scene.filter(plugin, pod("web", { cpu: "1" })), {
        en: "The node's memory is overcommitted, because its allocatable amount has shrunk. The pod only requests CPU",
        zh: "节点的内存已超额（可分配量缩小过），而 Pod 只请求 CPU",
      }).toEqual({ over: "fits" });
      t.expect(scene.filter(plugin, pod("best-effort")), {
        en: "The same node, and a pod that requests nothing",
        zh: "同一个节点，什么都不请求的 Pod",
      }).toEqual({ over: "fits" });
      const twoOfEach = { cpu: "2", "ephemeral-storage": "2", "nvidia.com/gpu": "2" };
      const shrunk = new Scene(
        t,
        [node("over", { more: { cpu: "1", "ephemeral-storage": "1", "nvidia.com/gpu": "1" } })],
        [pod("a", { on: "over", more: twoOfEach })],
      );
      t.expect(
        shrunk.filter(plugin, pod("web", { memory: "1Gi", more: { "nvidia.com/gpu": "0" } })),
        {
          en: "The node's CPU, ephemeral storage and GPUs are overcommitted. The pod requests memory and 0 GPUs",
          zh: "节点的 CPU、临时存储和 GPU 都已超额。Pod 请求内存和 0 块 GPU",
        },
      ).toEqual({ over: "fits" });
    },
  );

  lab.test(
    "filter.fit-all-reasons",
    {
      en: "Everything that is missing is reported, in Kubernetes' order",
      zh: "列出所有不足的资源，顺序与上游一致",
    },
    (t) => {
      const scene = new Scene(
        t,
        [
          node("small", {
            cpu: "2",
            memory: "2Gi",
            pods: "1",
            more: { "ephemeral-storage": "10Gi", "nvidia.com/gpu": "1" },
          }),
        ],
        [
          pod("a", {
            cpu: "1",
            memory: "1Gi",
            on: "small",
            more: { "ephemeral-storage": "8Gi", "nvidia.com/gpu": "1" },
          }),
        ],
      );
      const wants = pod("train", {
        more: { "nvidia.com/gpu": "1", "ephemeral-storage": "4Gi" },
        memory: "2Gi",
        cpu: "1500m",
      });
      t.expect(scene.filter(new t.student.fit.Fit(), wants), {
        en: "The node may run one pod and already has one. It is also short of CPU, memory, ephemeral storage and GPUs",
        zh: "节点最多运行一个 Pod，而且已经有一个；CPU、内存、临时存储和 GPU 也都不够",
      }).toEqual({
        small:
          "Unschedulable: Too many pods, Insufficient cpu, Insufficient memory, Insufficient ephemeral-storage, Insufficient nvidia.com/gpu",
      });
    },
  );

  lab.test(
    "filter.fit-pods",
    {
      en: "A pod that requests nothing still counts as a pod",
      zh: "什么都不请求的 Pod，也占一个 Pod 的名额",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("last-place", { pods: "2" }), node("full", { pods: "1" })],
        [pod("a", { on: "last-place" }), pod("b", { on: "full" })],
      );
      t.expect(scene.filter(new t.student.fit.Fit(), pod("best-effort")), {
        en: "The pod requests nothing. The node last-place may run 2 pods and has 1; the node full may run 1 and has 1",
        zh: "Pod 什么都不请求。last-place 最多运行 2 个 Pod，已有 1 个；full 最多运行 1 个，已经有了",
      }).toEqual({ "last-place": "fits", full: "Unschedulable: Too many pods" });
      const shrunk = new Scene(
        t,
        [node("closed", { pods: "0" }), node("over", { pods: "1" })],
        [pod("a", { on: "over" }), pod("b", { on: "over" })],
      );
      t.expect(shrunk.filter(new t.student.fit.Fit(), pod("best-effort")), {
        en: "The node closed may run 0 pods; the node over may run 1 and has 2. Too many pods is never unresolvable",
        zh: "closed 最多运行 0 个 Pod；over 最多运行 1 个，却已有 2 个。Too many pods 的状态总是 Unschedulable",
      }).toEqual({ closed: "Unschedulable: Too many pods", over: "Unschedulable: Too many pods" });
    },
  );

  lab.test(
    "filter.fit-unresolvable",
    {
      en: "If the request is larger than the whole node, preemption cannot help",
      zh: "请求超过节点的总量：抢占也没有用",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("busy"), node("tiny", { cpu: "1" })],
        [pod("a", { cpu: "3", on: "busy" })],
      );
      t.expect(scene.filter(new t.student.fit.Fit(), pod("web", { cpu: "2" })), {
        en: "The pod requests 2 CPUs. The node busy has 4, of which 3 are requested; the node tiny has only 1",
        zh: "Pod 请求 2 个 CPU。一个节点有 4 个，已占 3 个；另一个总共只有 1 个",
      }).toEqual({
        busy: "Unschedulable: Insufficient cpu",
        tiny: "UnschedulableAndUnresolvable: Insufficient cpu",
      });
      t.expect(scene.filter(new t.student.fit.Fit(), pod("web", { cpu: "2", memory: "64Gi" })), {
        en: "Now the pod also requests more memory than either node has. One resource that preemption cannot provide is enough",
        zh: "现在它还请求比两个节点都多的内存：只要有一样资源超过总量，抢占就没有用",
      }).toEqual({
        busy: "UnschedulableAndUnresolvable: Insufficient cpu, Insufficient memory",
        tiny: "UnschedulableAndUnresolvable: Insufficient cpu, Insufficient memory",
      });
      const filled = new Scene(t, [node("filled")], [pod("a", { memory: "15Gi", on: "filled" })]);
      t.expect(filled.filter(new t.student.fit.Fit(), pod("web", { cpu: "8", memory: "4Gi" })), {
        en: "The pod requests 8 CPUs, but the node has 4, and 4 GiB, where 15 of 16 GiB are requested. Preemption cannot provide the CPUs",
        zh: "节点有 4 个 CPU，Pod 请求 8 个；节点有 16 GiB 内存，已占 15，Pod 请求 4：这次超过总量的是 CPU",
      }).toEqual({ filled: "UnschedulableAndUnresolvable: Insufficient cpu, Insufficient memory" });
    },
  );

  lab.test(
    "filter.fit-unknown-resource",
    {
      en: "A resource that the node does not have is reported as missing",
      zh: "节点根本没有的资源也是不足",
    },
    (t) => {
      const scene = new Scene(t, [node("plain"), node("gpu", { more: { "nvidia.com/gpu": "2" } })]);
      t.expect(
        scene.filter(
          new t.student.fit.Fit(),
          pod("train", { cpu: "1", more: { "nvidia.com/gpu": "1" } }),
        ),
        {
          en: "The pod requests a GPU. The node plain has no nvidia.com/gpu in its allocatable, which means 0",
          zh: "Pod 请求一块 GPU。plain 的 allocatable 里根本没有 nvidia.com/gpu 这一项，也就是 0 块",
        },
      ).toEqual({
        plain: "UnschedulableAndUnresolvable: Insufficient nvidia.com/gpu",
        gpu: "fits",
      });
    },
  );

  lab.test(
    "filter.fit-limits",
    { en: "Every resource can be used up to its last unit", zh: "每种资源都可以恰好用完" },
    (t) => {
      const plugin = new t.student.fit.Fit();
      for (const name of [
        "cpu",
        "memory",
        "ephemeral-storage",
        "hugepages-2Mi",
        "nvidia.com/gpu",
      ]) {
        const has = (amount: number) => ({ more: { [name]: `${amount}` } });
        const scene = new Scene(
          t,
          [
            node("empty", has(2)),
            node("exact", has(3)),
            node("busy", has(2)),
            node("small", has(1)),
          ],
          [
            pod("a", { on: "exact", ...has(1) }),
            pod("b", { on: "busy", ...has(1) }),
            pod("idle", { on: "exact" }),
          ],
        );
        t.expect(scene.filter(plugin, pod("web", has(2))), {
          en: `The pod requests 2 of ${name}. The node empty has 2; exact has 3, with 1 requested; busy has 2, with 1 requested; small has 1`,
          zh: `Pod 请求 2 个单位的 ${name}。节点 empty 有 2；exact 有 3，已占 1；busy 有 2，已占 1；small 只有 1`,
        }).toEqual({
          empty: "fits",
          exact: "fits",
          busy: `Unschedulable: Insufficient ${name}`,
          small: `UnschedulableAndUnresolvable: Insufficient ${name}`,
        });
      }
    },
  );

  lab.test(
    "filter.fit-scalars",
    {
      en: "Every scalar resource is checked, in the order of the request",
      zh: "按请求里的顺序检查每一种标量资源",
    },
    (t) => {
      const scene = new Scene(t, [node("n", { more: { "example.com/nic": "1" } })]);
      const more = {
        "example.com/none": "0",
        "example.com/nic": "1",
        "nvidia.com/gpu": "1",
        "amd.com/gpu": "1",
      };
      t.expect(scene.filter(new t.student.fit.Fit(), pod("train", { more })), {
        en: "The pod requests 0 of example.com/none, and 1 each of example.com/nic, nvidia.com/gpu and amd.com/gpu. The node has only example.com/nic",
        zh: "Pod 请求 0 个 example.com/none，以及 example.com/nic、nvidia.com/gpu、amd.com/gpu 各 1 个。节点只有 example.com/nic",
      }).toEqual({
        n: "UnschedulableAndUnresolvable: Insufficient nvidia.com/gpu, Insufficient amd.com/gpu",
      });
    },
  );

  lab.test(
    "filter.fit-init",
    {
      en: "The request includes init containers, sidecars and overhead",
      zh: "init 容器、sidecar 和 overhead 都算进 Pod 的请求",
    },
    (t) => {
      const scene = new Scene(t, [node("four")]);
      const plugin = new t.student.fit.Fit();
      const init = (cpu: string) =>
        pod("web", {
          cpu: "1",
          spec: {
            initContainers: [container("migrate", { cpu }), container("warm-up", { cpu: "1" })],
          },
        });
      t.expect([scene.filter(plugin, init("4")), scene.filter(plugin, init("4100m"))], {
        en: "A node with 4 CPUs. The container requests 1. First its two init containers, which run one after another, request 4 and 1; then 4.1 and 1",
        zh: "4 个 CPU 的节点。容器请求 1；init 容器依次请求 4 和 1；再换成 4.1 和 1",
      }).toEqual([{ four: "fits" }, { four: "UnschedulableAndUnresolvable: Insufficient cpu" }]);
      const sidecar = (cpu: string) =>
        pod("web", {
          cpu: "2",
          spec: { initContainers: [{ ...container("proxy", { cpu }), restartPolicy: "Always" }] },
        });
      t.expect([scene.filter(plugin, sidecar("2")), scene.filter(plugin, sidecar("2100m"))], {
        en: "The container requests 2 CPUs, and a sidecar requests 2; then 2.1",
        zh: "容器请求 2，旁边的 sidecar 请求 2，再换成 2.1",
      }).toEqual([{ four: "fits" }, { four: "UnschedulableAndUnresolvable: Insufficient cpu" }]);
      t.expect(
        scene.filter(plugin, pod("kata", { cpu: "3900m", spec: { overhead: { cpu: "250m" } } })),
        {
          en: "The container requests 3.9 CPUs, and the runtime class adds 0.25",
          zh: "容器请求 3.9，RuntimeClass 再加 0.25",
        },
      ).toEqual({ four: "UnschedulableAndUnresolvable: Insufficient cpu" });
    },
  );

  lab.test(
    "filter.fit-states",
    {
      en: "Each pod is compared using its own request",
      zh: "判断每个 Pod 时，使用为它计算的结果",
    },
    (t) => {
      const { snapshot } = new Scene(t, [node("four")]);
      const plugin: PreFilterPlugin & FilterPlugin = new t.student.fit.Fit();
      const pods = [pod("large", { cpu: "5" }), pod("small", { cpu: "1" })].map((one) => ({
        one,
        state: new MapCycleState(),
      }));
      for (const { one, state } of pods) plugin.preFilter(state, one, snapshot.list());
      t.expect(
        pods.map(
          ({ one, state }) =>
            `${one.metadata?.name ?? ""}: ${plugin.filter(state, one, snapshot.list()[0]!)?.reasons.join() ?? "fits"}`,
        ),
        {
          en: 'One plugin, and a node with 4 CPUs. preFilter is called for the pod "large" (5 CPUs), then for "small" (1), each with its own state; then filter is called for both. Keep what belongs to one pod in its state, not in a field of the plugin',
          zh: "同一个插件，4 个 CPU 的节点。先后对 large（5 个 CPU）和 small（1 个）调用 preFilter，各带各的 state；然后分别调用 filter。与某个 Pod 有关的数据要放进它的 state，不要放在插件的字段里",
        },
      ).toEqual(["large: Insufficient cpu", "small: fits"]);
    },
  );
}
