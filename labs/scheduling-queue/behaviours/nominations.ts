import type { NominatingInfo, Pod } from "@reconcile/api";
import { Scene, given, nameOf, namesake, nodeAdd, pod } from "./scene";
import type { Builder } from "./student";

const naming = (nominatedNodeName: string, name = "a", priority = 0): Pod =>
  pod(name, priority, { status: { nominatedNodeName } });
const override = (nominatedNodeName: string): NominatingInfo => ({
  nominatedNodeName,
  nominatingMode: "override",
});

/** All nominations, as "pod on node". */
function nominations({ queue }: Scene): string[] {
  return ["n1", "n2"]
    .flatMap((node) =>
      queue.nominatedPodsForNode(node).map((podInfo) => `${nameOf({ podInfo })} on ${node}`),
    )
    .sort();
}

export function nominationTests(lab: Builder): void {
  lab.test(
    "nominate.promise",
    {
      en: "A nomination lasts until the pod is gone, or nominated for another node",
      zh: "提名一直有效，直到 Pod 删除或改为提名其他节点",
    },
    (t) => {
      const scene = new Scene(t, { run: false });
      const on = (node: string) =>
        scene.queue.nominatedPodsForNode(node).map(({ pod: one }) => one.metadata?.name);
      scene.act("nominate", () => {
        scene.queue.addNominatedPod(given.newPodInfo(pod("a")), {
          nominatedNodeName: "n1",
          nominatingMode: "override",
        });
        scene.queue.addNominatedPod(
          given.newPodInfo(pod("b", 0, { status: { nominatedNodeName: "n1" } })),
        );
        scene.queue.addNominatedPod(given.newPodInfo(pod("c")));
      });
      t.expect(on("n1"), {
        en: "a is nominated for n1, b's status names n1, and c has no node. The pods nominated for n1",
        zh: "a 被提名到 n1，b 的 status 写着 n1，c 没有节点。n1 的提名",
      }).toEqual(["a", "b"]);
      scene.act("nominate a for n2", () =>
        scene.queue.addNominatedPod(given.newPodInfo(pod("a")), {
          nominatedNodeName: "n2",
          nominatingMode: "override",
        }),
      );
      t.expect(
        { n1: on("n1"), n2: on("n2") },
        {
          en: "The pods nominated for n1 and n2 after a was nominated for n2",
          zh: "a 改提名到 n2 之后，n1 和 n2 的提名",
        },
      ).toEqual({ n1: ["b"], n2: ["a"] });
      scene.act("delete a, b", () => {
        scene.queue.delete(pod("a"));
        scene.queue.delete(pod("b"));
      });
      t.expect(
        { n1: on("n1"), n2: on("n2") },
        { en: "The same after a and b were deleted", zh: "a 和 b 被删除之后，n1 和 n2 的提名" },
      ).toEqual({ n1: [], n2: [] });
    },
  );

  lab.test(
    "nominate.modes",
    {
      en: "With the mode override, the given node counts, even if it is empty; otherwise the pod's status counts",
      zh: "override 模式以调用方指定的为准，没写节点也算；否则看 status",
    },
    (t) => {
      const scene = new Scene(t, { run: false });
      const says = (name: string) =>
        given.newPodInfo(pod(name, 0, { status: { nominatedNodeName: "n1" } }));
      scene.act("nominate", () => {
        scene.queue.addNominatedPod(says("noop"), {
          nominatedNodeName: "",
          nominatingMode: "noop",
        });
        scene.queue.addNominatedPod(says("cleared"), {
          nominatedNodeName: "",
          nominatingMode: "override",
        });
      });
      t.expect(
        scene.queue.nominatedPodsForNode("n1").map(({ pod: one }) => one.metadata?.name),
        {
          en: "The status of both pods names n1. One is nominated with the mode noop, the other (cleared) with override and no node. The pods nominated for n1",
          zh: "两个 Pod 的 status 都写着 n1。一个用 noop 模式提名，另一个（cleared）用 override 模式且没写节点。n1 的提名",
        },
      ).toEqual(["noop"]);
    },
  );

  lab.test(
    "nominate.replaces",
    { en: "A pod has only its latest nomination", zh: "Pod 只保留最新的一次提名" },
    (t) => {
      const scene = new Scene(t, { run: false });
      for (const [info, expected] of [
        [override("n2"), ["a on n2"]],
        [override("n2"), ["a on n2"]],
        [{ nominatedNodeName: "n2", nominatingMode: "noop" }, ["a on n1"]],
        [override(""), []],
      ] as const) {
        scene.act("nominate a", () =>
          scene.queue.addNominatedPod(given.newPodInfo(naming("n1")), info),
        );
        t.expect(nominations(scene), {
          en: `The status of a names n1, and a is nominated several times in a row. The nominations after addNominatedPod with ${JSON.stringify(info)}`,
          zh: `a 的 status 写着 n1，并且连续被提名多次。以 ${JSON.stringify(info)} 调用 addNominatedPod 之后的提名`,
        }).toEqual([...expected]);
      }
    },
  );

  lab.test(
    "nominate.ends-one",
    {
      en: "Ending a nomination affects only that pod, and is final",
      zh: "结束提名只影响这一个 Pod，而且不会恢复",
    },
    (t) => {
      const scene = new Scene(t, { run: false });
      const { queue } = scene;
      for (const one of [pod("a"), namesake(pod("a"))])
        queue.addNominatedPod(given.newPodInfo(one), override("n1"));
      scene.act("end the nomination of default/a", () =>
        queue.deleteNominatedPodIfExists(pod("a")),
      );
      t.expect(nominations(scene), {
        en: "default/a and other/a are nominated for n1. The nominations after that of default/a was ended",
        zh: "default/a 和 other/a 都被提名到 n1。结束 default/a 的提名之后，剩下的提名",
      }).toEqual(["other/a on n1"]);
      scene.act("update default/a", () =>
        queue.updateNominatedPod(pod("a"), given.newPodInfo(pod("a"))),
      );
      t.expect(nominations(scene), {
        en: "The nominations after an update of default/a that names no node",
        zh: "default/a 又有一次没有写节点的更新。之后的提名",
      }).toEqual(["other/a on n1"]);
    },
  );

  lab.test(
    "nominate.update",
    {
      en: "An update that does not mention the nomination does not end it",
      zh: "更新前后都没有写提名时，保留已有的提名",
    },
    (t) => {
      const scene = new Scene(t, { run: false });
      const on = (node: string) =>
        scene.queue
          .nominatedPodsForNode(node)
          .map(
            ({ pod: one }) => `${one.metadata?.name ?? ""} ${one.metadata?.labels?.["v"] ?? ""}`,
          );
      const labelled = (v: string, node?: string) =>
        pod("a", 0, {
          labels: { v },
          ...(node === undefined ? {} : { status: { nominatedNodeName: node } }),
        });
      scene.queue.addNominatedPod(given.newPodInfo(labelled("1")), {
        nominatedNodeName: "n1",
        nominatingMode: "override",
      });
      scene.act("update", () =>
        scene.queue.updateNominatedPod(labelled("1"), given.newPodInfo(labelled("2"))),
      );
      t.expect(on("n1"), {
        en: "a was nominated for n1 in memory. Then comes an update with no nominatedNodeName before or after. The nomination",
        zh: "a 在内存里被提名到 n1。来了一次更新，前后都没有 nominatedNodeName。现有的提名",
      }).toEqual(["a 2"]);
      scene.act("update", () =>
        scene.queue.updateNominatedPod(labelled("2"), given.newPodInfo(labelled("3", "n2"))),
      );
      t.expect(
        { n1: on("n1"), n2: on("n2") },
        { en: "After the next update, which names n2", zh: "下一次更新写着 n2 之后" },
      ).toEqual({ n1: [], n2: ["a 3"] });
      scene.act("update", () =>
        scene.queue.updateNominatedPod(labelled("3", "n2"), given.newPodInfo(labelled("4"))),
      );
      t.expect(
        { n1: on("n1"), n2: on("n2") },
        { en: "After another update, which removes the name", zh: "又一次更新去掉了它之后" },
      ).toEqual({ n1: [], n2: [] });
      scene.queue.addNominatedPod(given.newPodInfo(naming("n1")), override("n2"));
      scene.act("update", () =>
        scene.queue.updateNominatedPod(naming("n1"), given.newPodInfo(naming("n1"))),
      );
      t.expect(nominations(scene), {
        en: "a is nominated for n2 in memory. Then comes an update that names n1 before and after, so the status counts",
        zh: "a 在内存里被提名到 n2。随后的一次更新前后都写着 n1，所以以 status 为准",
      }).toEqual(["a on n1"]);
    },
  );

  lab.test(
    "nominate.waiting",
    {
      en: "An update of a waiting pod also updates its nomination",
      zh: "等待中的 Pod 更新时，提名随之更新",
    },
    async (t) => {
      const scene = new Scene(t);
      const on = (node: string) =>
        scene.queue
          .nominatedPodsForNode(node)
          .map(
            ({ pod: one }) => `${one.metadata?.name ?? ""} ${one.metadata?.labels?.["v"] ?? ""}`,
          );
      const labelled = (v: string, node?: string) =>
        pod("a", 0, {
          labels: { v },
          ...(node === undefined ? {} : { status: { nominatedNodeName: node } }),
        });
      scene.add(labelled("1"));
      scene.act("nominate a for n1", () =>
        scene.queue.addNominatedPod(given.newPodInfo(labelled("1")), {
          nominatedNodeName: "n1",
          nominatingMode: "override",
        }),
      );
      scene.act("update a", () => scene.queue.update(labelled("1"), labelled("2")));
      t.expect(on("n1"), {
        en: "a is in the active queue and nominated for n1. update(a) adds a label and names no node. The pods nominated for n1, with their labels",
        zh: "a 在 active 队列中等待，被提名到 n1。update(a) 带来新标签，没有提到节点：n1 的提名及其标签",
      }).toEqual(["a 2"]);
      scene.act("update a", () => scene.queue.update(labelled("2"), labelled("3", "n2")));
      t.expect(
        { n1: on("n1"), n2: on("n2") },
        { en: "After the next update(a), which names n2", zh: "下一次 update(a) 写着 n2 之后" },
      ).toEqual({ n1: [], n2: ["a 3"] });
      scene.act("end the nomination", () =>
        scene.queue.deleteNominatedPodIfExists(labelled("3", "n2")),
      );
      t.expect(
        { n2: on("n2"), places: scene.places },
        {
          en: "After deleteNominatedPodIfExists(a): the pods nominated for n2, and where a is",
          zh: "deleteNominatedPodIfExists(a) 之后：n2 的提名，以及 a 在哪里等待",
        },
      ).toEqual({ n2: [], places: { a: "activeQ" } });
    },
  );

  lab.test(
    "nominate.anywhere",
    {
      en: "A nomination follows the pod's status wherever the pod waits",
      zh: "无论 Pod 在哪里等待，提名都跟随它的 status",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(naming("n1", "helped", 2), naming("n1", "refused", 1));
      t.expect(nominations(scene), {
        en: "The nominations after two pods whose status names n1 were added",
        zh: "加入两个 status 写着 n1 的 Pod 之后的提名",
      }).toEqual(["helped on n1", "refused on n1"]);
      await scene.pass(300);
      await scene.tryInVain(t, "helped", "Fit");
      await scene.tryInVain(t, "refused", "Volumes");
      scene.event(nodeAdd);
      for (const name of ["helped", "refused", "unknown"])
        scene.act(`update ${name}`, () =>
          scene.queue.update(naming("n1", name), naming("n2", name)),
        );
      t.expect(nominations(scene), {
        en: 'The pod "helped" is in backoff, "refused" is in unschedulablePods, and "unknown" was never added. The nominations after each gets an update that names n2',
        zh: "helped 在退避，refused 在 unschedulablePods，unknown 从未加入。三个都收到写着 n2 的更新之后的提名",
      }).toEqual(["helped on n2", "refused on n2", "unknown on n2"]);
      for (const name of ["helped", "refused", "unknown"])
        scene.act(`delete ${name}`, () => scene.queue.delete(pod(name)));
      t.expect(nominations(scene), {
        en: "The nominations after all three were deleted",
        zh: "三个都被删除之后的提名",
      }).toEqual([]);
    },
  );
}
