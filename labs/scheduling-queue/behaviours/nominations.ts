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
      en: "A nomination lasts until the pod is deleted or nominated for another node",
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
        en: 'Pod "a" was nominated for n1, the status of "b" names n1, and "c" has no nomination. Pods nominated for n1',
        zh: "a 被提名到 n1，b 的 status 指定了 n1，c 没有提名。提名到 n1 的 Pod",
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
          en: 'Nominating pod "a" for n2 should remove its nomination for n1',
          zh: "把 a 改为提名到 n2 之后，它在 n1 上的提名应被移除",
        },
      ).toEqual({ n1: ["b"], n2: ["a"] });
      scene.act("delete a, b", () => {
        scene.queue.delete(pod("a"));
        scene.queue.delete(pod("b"));
      });
      t.expect(
        { n1: on("n1"), n2: on("n2") },
        {
          en: 'Deleting pods "a" and "b" should remove their nominations',
          zh: "删除 a 和 b 之后，它们的提名应被移除",
        },
      ).toEqual({ n1: [], n2: [] });
    },
  );

  lab.test(
    "nominate.modes",
    {
      en: "The override mode uses the given node, even if it is empty; otherwise the pod's status is used",
      zh: "override 模式使用调用方指定的节点（即使为空），否则使用 Pod 的 status",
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
          en: 'The status of both pods names n1. The pod "noop" was nominated in noop mode. The pod "cleared" was nominated in override mode with no node. Only "noop" should be nominated for n1',
          zh: "两个 Pod 的 status 都指定了 n1。noop 以 noop 模式提名；cleared 以 override 模式提名，且没有指定节点。只有 noop 应被提名到 n1",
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
          en: `The status of pod "a" names n1, and each new nomination should replace the last. Nominations after addNominatedPod with ${JSON.stringify(info)}`,
          zh: `a 的 status 指定了 n1，每次新的提名都应取代上一次。以 ${JSON.stringify(info)} 调用 addNominatedPod 之后的提名`,
        }).toEqual([...expected]);
      }
    },
  );

  lab.test(
    "nominate.ends-one",
    {
      en: "Removing a nomination affects only that pod, and is permanent",
      zh: "移除提名只影响这一个 Pod，而且提名不会自行恢复",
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
        en: "default/a and other/a were nominated for n1. Removing the nomination of default/a should leave the other one",
        zh: "default/a 和 other/a 都被提名到 n1。移除 default/a 的提名之后，另一个应保留",
      }).toEqual(["other/a on n1"]);
      scene.act("update default/a", () =>
        queue.updateNominatedPod(pod("a"), given.newPodInfo(pod("a"))),
      );
      t.expect(nominations(scene), {
        en: "An update of default/a that names no node should not restore its nomination",
        zh: "default/a 的更新没有指定节点，不应恢复它的提名",
      }).toEqual(["other/a on n1"]);
    },
  );

  lab.test(
    "nominate.update",
    {
      en: "An update keeps the nomination if neither version of the pod has a nominatedNodeName",
      zh: "更新前后都没有 nominatedNodeName 时，保留已有的提名",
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
        en: 'Pod "a" was nominated for n1 in memory only. Neither version in the update has a nominatedNodeName, so the nomination should be kept, and should hold the new version of the pod',
        zh: "a 只在内存里被提名到 n1。更新前后都没有 nominatedNodeName 时，应保留提名，并换成新版本的 Pod",
      }).toEqual(["a 2"]);

      scene.act("update", () =>
        scene.queue.updateNominatedPod(labelled("2"), given.newPodInfo(labelled("3", "n2"))),
      );
      t.expect(
        { n1: on("n1"), n2: on("n2") },
        {
          en: "An update that names n2 should move the nomination to n2",
          zh: "更新指定了 n2，提名应移到 n2",
        },
      ).toEqual({ n1: [], n2: ["a 3"] });

      scene.act("update", () =>
        scene.queue.updateNominatedPod(labelled("3", "n2"), given.newPodInfo(labelled("4"))),
      );
      t.expect(
        { n1: on("n1"), n2: on("n2") },
        {
          en: "An update that removes nominatedNodeName should remove the nomination",
          zh: "更新去掉了 nominatedNodeName，提名应被移除",
        },
      ).toEqual({ n1: [], n2: [] });

      scene.queue.addNominatedPod(given.newPodInfo(naming("n1")), override("n2"));
      scene.act("update", () =>
        scene.queue.updateNominatedPod(naming("n1"), given.newPodInfo(naming("n1"))),
      );
      t.expect(nominations(scene), {
        en: 'Pod "a" was nominated for n2 in memory only. An update that names n1 both before and after should nominate it for n1',
        zh: "a 只在内存里被提名到 n2。更新前后都指定了 n1，提名应改为 n1",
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
        en: 'Pod "a" is in activeQ and nominated for n1. An update that adds a label and names no node should keep the nomination, with the new label',
        zh: "a 在 activeQ 里，被提名到 n1。更新加了标签，没有指定节点，提名应保留，并带上新标签",
      }).toEqual(["a 2"]);
      scene.act("update a", () => scene.queue.update(labelled("2"), labelled("3", "n2")));
      t.expect(
        { n1: on("n1"), n2: on("n2") },
        {
          en: "Calling update with a pod that names n2 should move the nomination to n2",
          zh: "传给 update 的 Pod 指定了 n2，提名应移到 n2",
        },
      ).toEqual({ n1: [], n2: ["a 3"] });
      scene.act("end the nomination", () =>
        scene.queue.deleteNominatedPodIfExists(labelled("3", "n2")),
      );
      t.expect(
        { n2: on("n2"), places: scene.places },
        {
          en: "deleteNominatedPodIfExists should remove the nomination, but leave the pod in activeQ",
          zh: "deleteNominatedPodIfExists 应移除提名，但 Pod 仍留在 activeQ",
        },
      ).toEqual({ n2: [], places: { a: "activeQ" } });
    },
  );

  lab.test(
    "nominate.anywhere",
    {
      en: "A nomination follows the pod's status, whichever queue the pod is in",
      zh: "无论 Pod 在哪里等待，提名都跟随它的 status",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(naming("n1", "helped", 2), naming("n1", "refused", 1));
      t.expect(nominations(scene), {
        en: "Adding two pods whose status names n1 should nominate both for n1",
        zh: "加入两个 status 指定了 n1 的 Pod，两者都应被提名到 n1",
      }).toEqual(["helped on n1", "refused on n1"]);
      await scene.pass(300);
      await scene.tryInVain(t, "helped", "Fit");
      await scene.tryInVain(t, "refused", "Volumes");
      scene.event(nodeAdd);
      for (const name of ["helped", "refused", "unknown"]) {
        scene.act(`update ${name}`, () =>
          scene.queue.update(naming("n1", name), naming("n2", name)),
        );
      }
      t.expect(nominations(scene), {
        en: 'The pod "helped" is in backoffQ, "refused" is in unschedulablePods, and "unknown" was never added. After updates that name n2, all three should be nominated for n2',
        zh: "helped 在 backoffQ，refused 在 unschedulablePods，unknown 从未加入。收到指定 n2 的更新之后，三个都应被提名到 n2",
      }).toEqual(["helped on n2", "refused on n2", "unknown on n2"]);
      for (const name of ["helped", "refused", "unknown"])
        scene.act(`delete ${name}`, () => scene.queue.delete(pod(name)));
      t.expect(nominations(scene), {
        en: "Deleting all three pods should remove their nominations",
        zh: "删除三个 Pod 之后，它们的提名都应被移除",
      }).toEqual([]);
    },
  );
}
