import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { NodeInfo, Pod, PodInfo, StateData } from "@reconcile/api";
import { frozen, requireThis } from "@/labs/world/testing/given";
import { namesake, nodes, pod, podInfo } from "./scene";
import { says, shown } from "./statuses";
import type { Builder } from "./student";

class Counter implements StateData {
  pods: string[];
  constructor(pods: string[]) {
    this.pods = pods;
  }
  clone(): Counter {
    return new Counter([...this.pods]);
  }
}

export function nominatedTests(lab: Builder): void {
  lab.test(
    "filter.nominated",
    {
      en: "A pod has to fit both with the nominated pods and without them",
      zh: "不论是否算上被提名的 Pod，当前 Pod 都必须放得下",
    },
    (t) => {
      const [n1] = nodes("n1") as [NodeInfo];
      const rounds: string[] = [];
      const framework = (
        nominated: readonly PodInfo[],
        refuses: (names: readonly string[]) => boolean,
      ) =>
        requireThis(t, {
          nominatedPodsForNode: () => nominated,
          runPreFilterExtensionAddPod: () => undefined,
          runFilterPlugins: (_state: unknown, _pod: Pod, info: NodeInfo) => {
            const names = info.pods.map(({ pod: one }) => one.metadata?.name ?? "");
            rounds.push(`[${names.join(" ")}]`);
            return refuses(names)
              ? { ...says("Unschedulable", "too many pods"), plugin: "Fit" }
              : undefined;
          },
        });

      const run = (
        nominated: readonly PodInfo[],
        refuses: (names: readonly string[]) => boolean = () => false,
      ) => {
        rounds.length = 0;
        const status = t.student.filter.runFilterPluginsWithNominatedPods(
          framework(nominated, refuses),
          new MapCycleState(),
          pod("p", 5),
          n1,
        );
        return { status: shown(status), rounds: [...rounds] };
      };

      t.expect(run([]), {
        en: 'No pod is nominated, so the node should be filtered only once. "rounds" lists the pods on the node in each pass',
        zh: "没有被提名的 Pod，只应过滤一次。rounds 是每次过滤时节点上的 Pod",
      }).toEqual({ status: "Success", rounds: ["[]"] });

      t.expect(
        run([
          podInfo(pod("higher", 9)),
          podInfo(pod("equal", 5)),
          podInfo(pod("lower", 1)),
          podInfo(pod("p", 5)),
        ]),
        {
          en: 'Pod "p" has priority 5. The nominated pods are "higher" (9), "equal" (5), "lower" (1) and "p" itself. The node should be filtered with "higher" and "equal" on it, and then without them',
          zh: "p 的优先级是 5。被提名的有 higher（9）、equal（5）、lower（1）和 p 自己。应先算上 higher 和 equal 过滤一次，再不算它们过滤一次",
        },
      ).toEqual({ status: "Success", rounds: ["[higher equal]", "[]"] });
      t.expect(
        run([podInfo(pod("higher", 9))], (names) => names.length > 0),
        {
          en: 'The pod doesn\'t fit once the nominated pod "higher" is added, so it should be rejected',
          zh: "算上被提名的 higher 之后 Pod 放不下，应被拒绝",
        },
      ).toEqual({ status: "Unschedulable of Fit: too many pods", rounds: ["[higher]"] });

      t.expect(run([podInfo(pod("higher", 9))], (names) => names.length === 0).status, {
        en: 'The pod fits only if the nominated pod "higher" is on the node. "higher" isn\'t there yet, so the pod should be rejected',
        zh: "只有被提名的 higher 在节点上，Pod 才能通过。higher 还没有调度到该节点，所以 Pod 应被拒绝",
      }).toBe("Unschedulable of Fit: too many pods");
      t.expect(run([podInfo(pod("lower", 4))]).rounds, {
        en: "The only nominated pod has a lower priority, so the node should be filtered once, without it",
        zh: "唯一被提名的 Pod 优先级更低，应不算它，只过滤一次",
      }).toEqual(["[]"]);
      t.expect(run([podInfo(namesake(pod("p", 5)))]).rounds, {
        en: "A pod with the same name in another namespace is nominated. It is a different pod, so it should be on the node in the first pass",
        zh: "被提名的是另一个命名空间里的同名 Pod。它是另一个 Pod，第一次过滤时应算上它",
      }).toEqual(["[p]", "[]"]);
    },
  );

  lab.test(
    "filter.isolation",
    {
      en: "Filtering with nominated pods changes neither the state nor the node",
      zh: "算上被提名的 Pod 过滤时，不改变原来的 state 和节点",
    },
    (t) => {
      const [n1] = nodes("n1") as [NodeInfo];
      const state = new MapCycleState();
      state.write("counted", new Counter([]));
      const seen: string[] = [];
      const status = t.student.filter.runFilterPluginsWithNominatedPods(
        {
          nominatedPodsForNode: () => [podInfo(pod("nominated", 9))],
          runPreFilterExtensionAddPod: (cycle, _pod, added) => {
            cycle.read<Counter>("counted")?.pods.push(added.pod.metadata?.name ?? "");
            return undefined;
          },
          runFilterPlugins: (cycle) => {
            seen.push(`[${cycle.read<Counter>("counted")?.pods.join(" ") ?? ""}]`);
            return undefined;
          },
        },
        state,
        pod("p"),
        n1,
      );
      t.expect(
        {
          status: shown(status),
          seen,
          after: state.read<Counter>("counted")?.pods,
          onNode: n1.pods.length,
        },
        {
          en: "One pod is nominated, and a plugin records it in the state. Only the first pass should see it. The original state and node should be unchanged afterward",
          zh: "有一个被提名的 Pod，插件会把它记进 state。只有第一次过滤应看到它，之后原来的 state 和节点应保持不变",
        },
      ).toEqual({ status: "Success", seen: ["[nominated]", "[]"], after: [], onNode: 0 });
    },
  );

  lab.test(
    "filter.nominated-added",
    {
      en: "All of a node's nominated pods are added to the same copy of the node and state",
      zh: "节点上被提名的所有 Pod，都加到同一份节点和 state 的副本里",
    },
    (t) => {
      const [n1] = nodes("n1") as [NodeInfo];
      n1.addPodInfo(podInfo(pod("running")));
      const plain = (name: string): Pod => ({ ...pod(name), spec: { containers: [] } });
      const run = (one: Pod) => {
        const state = new MapCycleState();
        state.write("counted", new Counter([]));
        const rounds: string[] = [];
        t.student.filter.runFilterPluginsWithNominatedPods(
          {
            nominatedPodsForNode: (name) =>
              name === "n1"
                ? [pod("negative", -1), plain("a"), pod("b", 0), pod("c", 1)].map(podInfo)
                : [],
            runPreFilterExtensionAddPod: (cycle, podToSchedule, added) => {
              if (podToSchedule.metadata?.name === "p")
                cycle.read<Counter>("counted")?.pods.push(added.pod.metadata?.name ?? "");
              return says("Success");
            },
            runFilterPlugins: (cycle, filtered, info) => {
              const names = info.pods.map(({ pod: other }) => other.metadata?.name).sort();
              rounds.push(
                `${filtered.metadata?.name ?? ""}: node [${names.join(" ")}], state [${cycle.read<Counter>("counted")?.pods.sort().join(" ") ?? ""}]`,
              );
              return says("Success");
            },
          },
          state,
          frozen(one),
          n1,
        );
        return rounds;
      };
      const nominated =
        "n1 runs one pod. The pods nominated for it are 'negative' (priority -1), 'a' (no priority), 'b' (0) and 'c' (1). Only those with at least the same priority should be added. The node and state in each pass";
      const nominatedZh =
        "n1 上运行着一个 Pod，被提名的有 negative（优先级 -1）、a（没写优先级）、b（0）和 c（1）。每一轮过滤时的 Pod、节点和 state";
      t.expect(run(plain("p")), {
        en: `p has no priority, which counts as 0. ${nominated}`,
        zh: `p 没写优先级，按 0 计算。${nominatedZh}`,
      }).toEqual(["p: node [a b c running], state [a b c]", "p: node [running], state []"]);
      t.expect(run(pod("p", 1)), {
        en: `p has priority 1. ${nominated}`,
        zh: `p 的优先级是 1。${nominatedZh}`,
      }).toEqual(["p: node [c running], state [c]", "p: node [running], state []"]);
    },
  );
}
