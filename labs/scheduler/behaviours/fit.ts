import type { FilterPlugin, PreFilterPlugin } from "@reconcile/api";
import { MapCycleState } from "../framework/cycle_state";
import { container, node, pod } from "@/labs/world/manifests";
import { answerOf, Scene } from "./scene";
import type { Builder, Context } from "./student";

/** Checks one resource alone, on both sides of each boundary. */
function expectLimits(t: Context, name: string): void {
  const plugin = new t.student.fit.Fit();
  const has = (amount: number) => ({ more: { [name]: `${amount}` } });
  const scene = new Scene(
    t,
    [node("empty", has(2)), node("exact", has(3)), node("busy", has(2)), node("small", has(1))],
    [
      pod("a", { on: "exact", ...has(1) }),
      pod("b", { on: "busy", ...has(1) }),
      pod("idle", { on: "exact" }),
    ],
  );
  const verdicts = scene.filter(plugin, pod("web", has(2)));
  t.expect(verdicts, {
    en: `The pod requests 2 units of ${name}. It should fit on "empty" (2 of 2 free) and "exact" (2 of 3 free), but not on "busy" (1 of 2 free) or "small" (1 in total)`,
    zh: `Pod 请求 2 个单位的 ${name}。empty（共 2，剩 2）和 exact（共 3，剩 2）应通过；busy（共 2，剩 1）和 small（共 1）应被拒绝`,
  }).toEqual({
    empty: "fits",
    exact: "fits",
    busy: `Unschedulable: Insufficient ${name}`,
    small: `UnschedulableAndUnresolvable: Insufficient ${name}`,
  });

  // Freezing does not protect the entries of a Map, such as `scalarResources`.
  t.expect(scene.filter(plugin, pod("web", has(2))), {
    en: `The same pod, which requests ${name}, was checked a second time, and the results differ. filter must not change the node, or remember anything from one call to the next`,
    zh: `同一个请求 ${name} 的 Pod 检查了两遍，结果却不同。filter 不能修改节点，也不能在两次调用之间保留状态`,
  }).toEqual(verdicts);
}

export function requestTests(lab: Builder): void {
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
        en: "The pod requests 1 CPU. Three nodes have 4 CPUs each, of which 1, 3 and 3.001 are already requested. Only the last node should be rejected",
        zh: "Pod 请求 1 个 CPU。三个节点各有 4 个 CPU，已分配的分别是 1、3、3.001 个。只有最后一个节点应被拒绝",
      }).toEqual({ free: "fits", exact: "fits", full: "Unschedulable: Insufficient cpu" });

      const memory = new Scene(
        t,
        [node("exact"), node("full")],
        [pod("b", { memory: "15Gi", on: "exact" }), pod("c", { memory: "15361Mi", on: "full" })],
      );
      t.expect(memory.filter(new t.student.fit.Fit(), pod("web", { memory: "1Gi" })), {
        en: 'The pod requests 1 GiB. The node "exact" has exactly 1 GiB left, and "full" has 1 MiB less. Only "full" should be rejected',
        zh: "Pod 请求 1 GiB 内存。节点 exact 正好剩 1 GiB，节点 full 还差 1 MiB。只有 full 应被拒绝",
      }).toEqual({ exact: "fits", full: "Unschedulable: Insufficient memory" });
    },
  );

  lab.test(
    "filter.fit-not-requested",
    {
      en: "A resource that the pod doesn't request is never insufficient",
      zh: "Pod 没有请求的资源不算不足",
    },
    (t) => {
      const over = node("over", { memory: "1Gi" });
      const scene = new Scene(t, [over], [pod("a", { memory: "2Gi", on: "over" })]);
      const plugin = new t.student.fit.Fit();
      t.expect(scene.filter(plugin, pod("web", { cpu: "1" })), {
        en: "The node's memory is overcommitted, but the pod requests only CPU, so it should fit",
        zh: "节点的内存已超额分配，但 Pod 只请求 CPU，应当放得下",
      }).toEqual({ over: "fits" });
      t.expect(scene.filter(plugin, pod("best-effort")), {
        en: "The node's memory is overcommitted, but the pod has no requests, so it should fit",
        zh: "节点的内存已超额分配，但 Pod 什么都不请求，应当放得下",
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
          en: "The node's CPU, ephemeral storage and GPUs are overcommitted. The pod requests only memory and 0 GPUs, so it should fit",
          zh: "节点的 CPU、临时存储和 GPU 都已超额分配。Pod 只请求内存和 0 块 GPU，应当放得下",
        },
      ).toEqual({ over: "fits" });
    },
  );

  lab.test(
    "filter.fit-unresolvable",
    {
      en: "Preemption can help, unless the request is larger than the whole node",
      zh: "只要请求量不超过节点的总量，抢占就可能有用",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("busy"), node("tiny", { cpu: "1" })],
        [pod("a", { cpu: "3", on: "busy" })],
      );
      t.expect(scene.filter(new t.student.fit.Fit(), pod("web", { cpu: "2" })), {
        en: 'The pod requests 2 CPUs. The node "busy" has 4, with 3 already requested, so preemption could help. The node "tiny" has only 1, so its status should be UnschedulableAndUnresolvable',
        zh: "Pod 请求 2 个 CPU。节点 busy 有 4 个，已分配 3 个，抢占可能有用；tiny 总共只有 1 个，应返回 unresolvable",
      }).toEqual({
        busy: "Unschedulable: Insufficient cpu",
        tiny: "UnschedulableAndUnresolvable: Insufficient cpu",
      });
      t.expect(scene.filter(new t.student.fit.Fit(), pod("web", { cpu: "2", memory: "64Gi" })), {
        en: "The pod requests 2 CPUs, and more memory than either node has. One request that exceeds the node's total should make the status UnschedulableAndUnresolvable",
        zh: "Pod 请求 2 个 CPU，请求的内存比任何一个节点的总量都多。只要有一种资源超过总量，就应返回 unresolvable",
      }).toEqual({
        busy: "UnschedulableAndUnresolvable: Insufficient cpu, Insufficient memory",
        tiny: "UnschedulableAndUnresolvable: Insufficient cpu, Insufficient memory",
      });
      const filled = new Scene(t, [node("filled")], [pod("a", { memory: "15Gi", on: "filled" })]);
      t.expect(filled.filter(new t.student.fit.Fit(), pod("web", { cpu: "8", memory: "4Gi" })), {
        en: "The pod requests 8 CPUs and 4 GiB. The node has 4 CPUs in total, and 1 of 16 GiB free. Preemption can't provide the CPUs, so the status should be UnschedulableAndUnresolvable",
        zh: "Pod 请求 8 个 CPU 和 4 GiB 内存。节点总共只有 4 个 CPU，16 GiB 内存还剩 1 GiB。抢占也凑不够 CPU，所以应返回 unresolvable",
      }).toEqual({ filled: "UnschedulableAndUnresolvable: Insufficient cpu, Insufficient memory" });
      t.expect(filled.filter(new t.student.fit.Fit(), pod("web", { cpu: "4", memory: "4Gi" })), {
        en: "The pod requests all 4 CPUs, which are free, and 4 GiB of a node that has 1 of 16 GiB free. Only memory is short, and preemption could provide it",
        zh: "Pod 请求全部 4 个 CPU（都还空闲）和 4 GiB 内存，节点的 16 GiB 只剩 1 GiB。只有内存不足，而且抢占可以解决",
      }).toEqual({ filled: "Unschedulable: Insufficient memory" });

      const crowded = new Scene(
        t,
        [node("crowded")],
        [pod("a", { cpu: "3", memory: "15Gi", on: "crowded" })],
      );
      t.expect(crowded.filter(new t.student.fit.Fit(), pod("web", { cpu: "2", memory: "4Gi" })), {
        en: "The pod requests 2 CPUs and 4 GiB. The node has 1 of 4 CPUs and 1 of 16 GiB free. Both are short, but preemption could provide both",
        zh: "Pod 请求 2 个 CPU 和 4 GiB 内存。节点的 4 个 CPU 只剩 1 个，16 GiB 只剩 1 GiB。两者都不足，但抢占都可以解决",
      }).toEqual({ crowded: "Unschedulable: Insufficient cpu, Insufficient memory" });

      for (const name of ["cpu", "memory"]) expectLimits(t, name);
    },
  );

  lab.test(
    "filter.fit-init",
    {
      en: "The request includes init containers, sidecars and overhead",
      zh: "Init 容器、sidecar 和 overhead 都算进 Pod 的请求",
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
      t.expect(
        { "4": scene.filter(plugin, init("4")), "4100m": scene.filter(plugin, init("4100m")) },
        {
          en: "The node has 4 CPUs. The pod's container requests 1 CPU. Its two init containers run one at a time: one requests 1 CPU, and the other requests more. Results, keyed by the larger init container's request",
          zh: "节点有 4 个 CPU。Pod 的容器请求 1 个，另有两个依次运行的 Init 容器，较小的请求 1 个。按较大的 Init 容器的请求量列出的结果",
        },
      ).toEqual({
        "4": { four: "fits" },
        "4100m": { four: "UnschedulableAndUnresolvable: Insufficient cpu" },
      });
      const sidecar = (cpu: string) =>
        pod("web", {
          cpu: "2",
          spec: { initContainers: [{ ...container("proxy", { cpu }), restartPolicy: "Always" }] },
        });
      t.expect(
        {
          "2": scene.filter(plugin, sidecar("2")),
          "2100m": scene.filter(plugin, sidecar("2100m")),
        },
        {
          en: "The node has 4 CPUs. The pod's container requests 2, and a sidecar's request should be added to that. Results, keyed by the sidecar's request",
          zh: "节点有 4 个 CPU。Pod 的容器请求 2 个，sidecar 的请求应与它相加。按 sidecar 的请求量列出的结果",
        },
      ).toEqual({
        "2": { four: "fits" },
        "2100m": { four: "UnschedulableAndUnresolvable: Insufficient cpu" },
      });
      t.expect(
        scene.filter(plugin, pod("kata", { cpu: "3900m", spec: { overhead: { cpu: "250m" } } })),
        {
          en: "The container requests 3.9 CPUs, and the RuntimeClass overhead adds 0.25. The pod should not fit on a node with 4 CPUs",
          zh: "容器请求 3.9 个 CPU，RuntimeClass 的 overhead 再加 0.25，4 个 CPU 的节点应放不下",
        },
      ).toEqual({ four: "UnschedulableAndUnresolvable: Insufficient cpu" });
    },
  );

  lab.test(
    "filter.fit-states",
    {
      en: "Fit keeps each pod's requests in that pod's state",
      zh: "Fit 把每个 Pod 的请求量存在各自的 state 里",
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
        pods.map(({ one, state }) => {
          const status = plugin.filter(state, one, snapshot.list()[0]!);
          return `${one.metadata?.name ?? ""}: ${answerOf(status) === "fits" ? "fits" : status?.reasons.join()}`;
        }),
        {
          en: 'The node has 4 CPUs. The test called preFilter for the pods "large" (5 CPUs) and "small" (1 CPU), and then filter for both. Each should be judged by its own request',
          zh: "节点有 4 个 CPU。测试先后对 large（5 个 CPU）和 small（1 个）调用 preFilter，再分别调用 filter。每个 Pod 应按自己的请求判断",
        },
      ).toEqual(["large: Insufficient cpu", "small: fits"]);
    },
  );
}

export function podLimitTests(lab: Builder): void {
  lab.test(
    "filter.fit-pods",
    {
      en: "Every pod counts toward the node's pod limit, whatever it requests",
      zh: "无论请求多少资源，每个 Pod 都占一个名额",
    },
    (t) => {
      const scene = new Scene(
        t,
        [node("last-place", { pods: "2" }), node("full", { pods: "1" })],
        [pod("a", { on: "last-place" }), pod("b", { on: "full" })],
      );
      t.expect(scene.filter(new t.student.fit.Fit(), pod("best-effort")), {
        en: 'The pod requests nothing. The node "last-place" allows 2 pods and has 1, so the pod should fit there. The node "full" allows 1 pod and has 1, so it should be rejected',
        zh: "Pod 什么都不请求。节点 last-place 最多运行 2 个 Pod，已有 1 个，应通过；full 最多运行 1 个，已经满了，应被拒绝",
      }).toEqual({ "last-place": "fits", full: "Unschedulable: Too many pods" });
      const shrunk = new Scene(
        t,
        [node("closed", { pods: "0" }), node("over", { pods: "1" })],
        [pod("a", { on: "over" }), pod("b", { on: "over" })],
      );
      t.expect(shrunk.filter(new t.student.fit.Fit(), pod("best-effort")), {
        en: 'The node "closed" allows 0 pods. The node "over" allows 1 and has 2. "Too many pods" should always have the code Unschedulable',
        zh: "节点 closed 最多运行 0 个 Pod；over 最多运行 1 个，却已有 2 个。Too many pods 的状态码应当总是 Unschedulable",
      }).toEqual({ closed: "Unschedulable: Too many pods", over: "Unschedulable: Too many pods" });

      const ending = pod("a", { cpu: "1", on: "small" });
      ending.metadata!.deletionTimestamp = "2026-01-01T00:00:00Z";
      const small = new Scene(t, [node("small", { cpu: "2", pods: "1" })], [ending]);
      t.expect(small.filter(new t.student.fit.Fit(), pod("web", { cpu: "1" })), {
        en: "The node allows 1 pod, and has one that is shutting down. The new pod's CPU request fits, but the node should be rejected",
        zh: "节点只允许 1 个 Pod，上面已有一个正在终止的 Pod。新 Pod 请求的 CPU 放得下，但节点仍应被拒绝",
      }).toEqual({ small: "Unschedulable: Too many pods" });
      t.expect(small.filter(new t.student.fit.Fit(), pod("web", { cpu: "3" })), {
        en: 'The node is at its pod limit, and the pod requests 3 CPUs, although the node has only 2. "Too many pods" should come first, and the CPU shortage should decide the code',
        zh: '节点的 Pod 数已满，而且总共只有 2 个 CPU，Pod 却请求 3 个。"Too many pods" 应排在最前，状态码则由 CPU 不足决定',
      }).toEqual({ small: "UnschedulableAndUnresolvable: Too many pods, Insufficient cpu" });
    },
  );
}

export function otherResourceTests(lab: Builder): void {
  lab.test(
    "filter.fit-all-reasons",
    {
      en: "All insufficient resources are reported, in the same order as in Kubernetes",
      zh: "列出所有不足的资源，顺序与 Kubernetes 一致",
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
        en: "The node is at its pod limit, and is also short of CPU, memory, ephemeral storage and GPUs. The status should list all five reasons, in that order",
        zh: "节点的 Pod 数已达上限，CPU、内存、临时存储和 GPU 也都不够。状态里应按这个顺序列出五个原因",
      }).toEqual({
        small:
          "Unschedulable: Too many pods, Insufficient cpu, Insufficient memory, Insufficient ephemeral-storage, Insufficient nvidia.com/gpu",
      });
    },
  );

  lab.test(
    "filter.fit-unknown-resource",
    {
      en: "A resource that the node doesn't have is insufficient",
      zh: "节点没有的资源也算不足",
    },
    (t) => {
      const scene = new Scene(t, [node("plain"), node("gpu", { more: { "nvidia.com/gpu": "2" } })]);
      t.expect(
        scene.filter(
          new t.student.fit.Fit(),
          pod("train", { cpu: "1", more: { "nvidia.com/gpu": "1" } }),
        ),
        {
          en: 'The pod requests a GPU. The node "plain" doesn\'t list nvidia.com/gpu as allocatable, which should count as 0',
          zh: "Pod 请求一块 GPU。节点 plain 的 allocatable 里没有 nvidia.com/gpu，应按 0 计算",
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
      for (const name of ["ephemeral-storage", "hugepages-2Mi", "nvidia.com/gpu"])
        expectLimits(t, name);
    },
  );

  lab.test(
    "filter.fit-scalars",
    {
      en: "Every scalar resource is checked, in the order listed in the request",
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
        en: "The pod requests 0 of example.com/none, and 1 each of example.com/nic, nvidia.com/gpu and amd.com/gpu. The node has only example.com/nic, so both GPUs should be reported, in that order",
        zh: "Pod 请求 0 个 example.com/none，以及 example.com/nic、nvidia.com/gpu、amd.com/gpu 各 1 个。节点只有 example.com/nic，应按顺序报告两种 GPU 不足",
      }).toEqual({
        n: "UnschedulableAndUnresolvable: Insufficient nvidia.com/gpu, Insufficient amd.com/gpu",
      });
    },
  );
}
