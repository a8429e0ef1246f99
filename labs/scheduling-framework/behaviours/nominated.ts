import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import type { NodeInfo, Pod, PodInfo, StateData } from "@reconcile/api";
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
      zh: "算上被提名的 Pod 要能通过，不算也要能通过",
    },
    (t) => {
      const [n1] = nodes("n1") as [NodeInfo];
      const rounds: string[] = [];
      const framework = (
        nominated: readonly PodInfo[],
        refuses: (names: readonly string[]) => boolean,
      ) => ({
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
        en: "No pod is nominated. The pods on the node each time it was filtered",
        zh: "没有提名。每一轮过滤时节点上有什么",
      }).toEqual({ status: "Success", rounds: ["[]"] });
      t.expect(
        run([
          podInfo(pod("higher", 9)),
          podInfo(pod("equal", 5)),
          podInfo(pod("lower", 1)),
          podInfo(pod("p", 5)),
        ]),
        {
          en: 'p has priority 5. The nominated pods are "higher" (9), "equal" (5), "lower" (1) and p itself. The pods on the node each time it was filtered',
          zh: "提名的有 higher（优先级 9）、equal（5）、lower（1）和 p 自己；p 是 5",
        },
      ).toEqual({ status: "Success", rounds: ["[higher equal]", "[]"] });
      t.expect(
        run([podInfo(pod("higher", 9))], (names) => names.length > 0),
        { en: 'p does not fit when "higher" is on the node', zh: "算上 higher，p 放不下" },
      ).toEqual({ status: "Unschedulable of Fit: too many pods", rounds: ["[higher]"] });
      t.expect(run([podInfo(pod("higher", 9))], (names) => names.length === 0).status, {
        en: 'p only fits when "higher" is on the node, because it has to be near it. But "higher" is not there yet',
        zh: "只有 higher 在节点上，p 才能通过（必须与它相邻），而它还没到",
      }).toBe("Unschedulable of Fit: too many pods");
      t.expect(run([podInfo(pod("lower", 4))]).rounds, {
        en: "The only nominated pod has a lower priority. The pods on the node each time it was filtered",
        zh: "唯一被提名的 Pod 优先级更低。每一轮过滤时节点上有什么",
      }).toEqual(["[]"]);
      t.expect(run([podInfo(namesake(pod("p", 5)))]).rounds, {
        en: "A pod that is also called p, but is in another namespace, is nominated. The pods on the node each time it was filtered",
        zh: "被提名的是另一个命名空间里同样叫 p 的 Pod。每一轮过滤时节点上有什么",
      }).toEqual(["[p]", "[]"]);
    },
  );

  lab.test(
    "filter.isolation",
    {
      en: "Filtering with nominated pods changes neither the state nor the node",
      zh: "做假设时，不改变 state 和节点",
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
          en: "One pod is nominated, and the PreFilter extension records it in the state. What the state contains during each run and after that, and how many pods are on the node",
          zh: "提名了一个 Pod，PreFilter 扩展把它记进 state。每一轮看到的 state、之后的 state，以及节点上的 Pod 数",
        },
      ).toEqual({ status: "Success", seen: ["[nominated]", "[]"], after: [], onNode: 0 });
    },
  );

  lab.test(
    "filter.nominated-added",
    {
      en: "Every nominated pod of this node is added to the same copies",
      zh: "这个节点上被提名的每个 Pod 都加到同一份副本里",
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
          one,
          n1,
        );
        return rounds;
      };
      const nominated =
        "n1 runs one pod, and negative (priority -1), a (no priority), b (0) and c (1) are nominated for it. The pod, the node and the state each time it was filtered";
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
