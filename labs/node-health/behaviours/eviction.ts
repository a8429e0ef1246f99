import { deepCopy, type Node, type Taint } from "@reconcile/api";
import { ManualClock } from "@/lib/sim/manual-clock";
import { checkReturnType, type ExpectedType } from "@/labs/world/testing/return-type";
import { nameOf, notReadyTaint, readyCondition, unreachableTaint } from "../starter/nodes";
import { nodeWith, type Readiness } from "./fixtures";
import type { Builder, Context } from "./student";

const nodeNamesType: ExpectedType = {
  name: { en: "a Set of node names", zh: "由节点名组成的 Set" },
  includes: (value) => value instanceof Set || Array.isArray(value),
};

const readiness: Readonly<Record<string, Readiness>> = {
  ".": "True",
  f: "False",
  u: "Unknown",
  "-": "none",
};

/**
 * Plays the controller's rounds for a planner. A zone is written with one letter for each node:
 * `.` is ready, `f` has Ready=False, `u` has Ready=Unknown, and `-` has no Ready condition.
 */
export class Rounds {
  /** The nodes that have a NoExecute taint. Those of the zone `a` are named a1, a2 and so on. */
  tainted = new Set<string>();
  /** The times of the new taints in each zone, in seconds. */
  readonly times: Record<string, number[]> = {};
  readonly #t: Context;
  readonly #clock = new ManualClock();
  readonly #planner: { plan(nodes: readonly Node[]): Set<string> };

  constructor(t: Context, tainted: readonly string[] = []) {
    this.#t = t;
    this.#planner = new t.student.eviction.EvictionPlanner(this.#clock);
    this.tainted = new Set(tainted);
  }

  /** Runs a round at each of these times, in seconds. Returns the tainted nodes after the last. */
  run(zones: Readonly<Record<string, string>>, ...times: number[]): string[] {
    const nodes = Object.entries(zones).flatMap(([zone, letters]) =>
      [...letters].map((letter, i) => nodeWith(`${zone}${i + 1}`, readiness[letter]!, zone)),
    );
    for (const seconds of times) {
      this.#clock.advanceTo(1000 * seconds);
      const names = this.#planner.plan(nodes.map((node) => this.#withTaints(node)));
      checkReturnType(this.#t, "plan", nodeNamesType, names);
      const planned = new Set(names);
      for (const name of planned)
        if (!this.tainted.has(name)) (this.times[name[0]!] ??= []).push(seconds);
      this.tainted = planned;
    }
    return [...this.tainted].sort();
  }

  #withTaints(node: Node): Node {
    const status = readyCondition(node)?.status;
    const key = status === "False" ? notReadyTaint : unreachableTaint;
    // An administrator's NoExecute taint is not the controller's.
    const taints: Taint[] = [{ key: "example.com/reserved", effect: "NoExecute" }];
    if (status === "False" || status === "Unknown") taints.push({ key, effect: "NoSchedule" });
    if (this.tainted.has(nameOf(node))) taints.push({ key, effect: "NoExecute" });
    return { ...node, spec: { taints } };
  }
}

export function evictionTests(lab: Builder): void {
  lab.test(
    "outage.one-node",
    {
      en: "A node that is down is tainted until it is ready again",
      zh: "故障节点被打上污点，恢复后污点去掉",
    },
    (t) => {
      for (const [letter, status] of [
        ["u", "Unknown"],
        ["f", "False"],
      ]) {
        const rounds = new Rounds(t);
        t.expect(rounds.run({ a: `.${letter}.` }, 0), {
          en: `a2 has Ready=${status}. The first plan`,
          zh: `a2 的 Ready 是 ${status}。第一轮的结果`,
        }).toEqual(["a2"]);
        t.expect(rounds.run({ a: `.${letter}.` }, 5), {
          en: "a2 is still down, and has its taint. The plan must keep listing it",
          zh: "a2 仍未恢复，且已有污点。结果中必须继续包含它",
        }).toEqual(["a2"]);
        t.expect(rounds.run({ a: "..." }, 6), {
          en: "a2 is ready again, and still has its taint. The plan",
          zh: "a2 已恢复就绪，污点还在。这一轮的结果",
        }).toEqual([]);
      }
    },
  );

  lab.test(
    "outage.starting",
    { en: "A node that has never reported is not tainted", zh: "从未上报过的节点不打污点" },
    (t) => {
      t.expect(new Rounds(t).run({ a: ".-." }, 0, 10), {
        en: "a2 has no Ready condition. The plan",
        zh: "a2 没有 Ready condition。这一轮的结果",
      }).toEqual([]);
    },
  );

  lab.test(
    "outage.rate",
    { en: "A zone gets one new taint every ten seconds", zh: "每个可用区每十秒新增一个污点" },
    (t) => {
      const rounds = new Rounds(t);
      rounds.run({ a: "uuf...." }, 0, 5, 9.5, 10, 15, 20, 25, 30);
      t.expect(rounds.times.a, {
        en: "Three of seven nodes are down, with rounds at 0, 5, 9.5, 10, 15, 20, 25 and 30 s. The times of the new taints",
        zh: "七个节点中有三个故障，第 0、5、9.5、10、15、20、25、30 秒各执行一轮。新增污点的时刻",
      }).toEqual([0, 10, 20]);
    },
  );

  lab.test(
    "outage.no-burst",
    { en: "A quiet hour saves up no taints", zh: "平静一小时也攒不下额度" },
    (t) => {
      const rounds = new Rounds(t);
      rounds.run({ a: "u......" }, 0);
      rounds.run({ a: "......." }, 5, 3600);
      rounds.run({ a: "uuu...." }, 3605, 3610, 3615, 3620, 3625);
      t.expect(rounds.times.a, {
        en: "One node is down at 0 s and recovers. Three fail at 3605 s, with a round every 5 s. The times of the new taints",
        zh: "第 0 秒一个节点故障，随后恢复。第 3605 秒三个节点故障，每 5 秒一轮。新增污点的时刻",
      }).toEqual([0, 3605, 3615, 3625]);
    },
  );

  lab.test(
    "outage.flapping",
    { en: "A zone's rate limit outlasts a recovery", zh: "节点恢复之后，可用区的限速仍然有效" },
    (t) => {
      const rounds = new Rounds(t);
      rounds.run({ a: "u.." }, 0);
      rounds.run({ a: "..." }, 3);
      rounds.run({ a: ".u." }, 6, 10);
      t.expect(rounds.times.a, {
        en: "a1 is down at 0 s and ready at 3 s. a2 is down in the rounds at 6 and 10 s. The times of the new taints",
        zh: "a1 在第 0 秒故障，第 3 秒恢复。第 6、10 秒的两轮中 a2 故障。新增污点的时刻",
      }).toEqual([0, 10]);
    },
  );

  lab.test("outage.per-zone", { en: "Each zone has its own rate", zh: "各可用区分别限速" }, (t) => {
    const rounds = new Rounds(t);
    rounds.run({ a: "uu...", b: "uu..." }, 0, 5, 10);
    t.expect(rounds.times, {
      en: "Two nodes are down in each of two zones. The times of each zone's new taints",
      zh: "两个可用区各有两个节点故障。各可用区新增污点的时刻",
    }).toEqual({ a: [0, 10], b: [0, 10] });
  });

  lab.test(
    "outage.restart",
    {
      en: "The nodes, not your memory, say who has a taint",
      zh: "谁有污点要看节点本身，不能靠记忆",
    },
    (t) => {
      const rounds = new Rounds(t, ["a1", "a2"]);
      t.expect(rounds.run({ a: "uuu...." }, 0), {
        en: "A new planner finds three nodes down, of which a1 and a2 have their taints. The first plan",
        zh: "新建的 planner 发现三个节点故障，其中 a1、a2 已有污点。第一轮的结果",
      }).toEqual(["a1", "a2", "a3"]);
      rounds.tainted.delete("a3");
      t.expect(rounds.run({ a: "uuu...." }, 5), {
        en: "The write of a3's taint failed, so a3 must wait for the zone's next turn. The plan 5 s later",
        zh: "a3 的污点没写成功，它得等该可用区的下一次机会。5 秒后的结果",
      }).toEqual(["a1", "a2"]);
      t.expect(rounds.run({ a: "uuu...." }, 10), {
        en: "The write of a3's taint failed. The plan 10 s later",
        zh: "a3 的污点没写成功。10 秒后的结果",
      }).toEqual(["a1", "a2", "a3"]);
    },
  );

  lab.test(
    "outage.paused",
    {
      en: "A small, partially disrupted zone gets no new taints",
      zh: "部分中断的小可用区不再新增污点",
    },
    (t) => {
      t.expect(new Rounds(t).run({ a: "uuu..", b: "u.." }, 0, 500), {
        en: "Three of five nodes are down in zone a, and one of three in zone b. The plan",
        zh: "可用区 a 的五个节点中三个故障，b 的三个节点中一个故障。这一轮的结果",
      }).toEqual(["b1"]);
      const rounds = new Rounds(t);
      rounds.run({ a: "u...." }, 0);
      t.expect(rounds.run({ a: "uuu.." }, 20, 500), {
        en: "a1 got its taint before a2 and a3 failed too. The plan",
        zh: "a1 先被打上污点，之后 a2、a3 也故障了。这一轮的结果",
      }).toEqual(["a1"]);
      t.expect(rounds.run({ a: "uu..." }, 505, 510, 515), {
        en: "a3 has recovered, which ends the disruption. The plan 10 s later",
        zh: "a3 恢复了，部分中断随之结束。10 秒后的结果",
      }).toEqual(["a1", "a2"]);
    },
  );

  lab.test(
    "outage.slow",
    {
      en: "A large, partially disrupted zone gets a taint every 100 seconds",
      zh: "部分中断的大可用区每 100 秒新增一个污点",
    },
    (t) => {
      const rounds = new Rounds(t);
      rounds.run({ a: "u".repeat(30) + ".".repeat(21) }, 0, 10, 95, 100, 110);
      t.expect(rounds.times.a, {
        en: "30 of 51 nodes are down, with rounds at 0, 10, 95, 100 and 110 s. The times of the new taints",
        zh: "51 个节点中有 30 个故障，第 0、10、95、100、110 秒各执行一轮。新增污点的时刻",
      }).toEqual([0, 100]);
      rounds.run({ a: "u".repeat(20) + ".".repeat(31) }, 115, 125);
      t.expect(rounds.times.a?.length, {
        en: "The zone was back to normal at 115 s. The number of new taints so far, at 125 s",
        zh: "第 115 秒该可用区恢复正常。到第 125 秒为止新增污点的总数",
      }).toBeGreaterThanOrEqual(3);
    },
  );

  lab.test(
    "outage.dead-zone",
    {
      en: "A dead zone is emptied if another zone is alive",
      zh: "只要别的可用区还活着，就清空完全中断的可用区",
    },
    (t) => {
      const rounds = new Rounds(t);
      rounds.run({ a: "uuu", b: "uuu." }, 0, 10, 20);
      t.expect(rounds.times, {
        en: "All of zone a is down, and three of four nodes in zone b. The times of each zone's new taints",
        zh: "可用区 a 全部故障，b 的四个节点中三个故障。各可用区新增污点的时刻",
      }).toEqual({ a: [0, 10, 20] });
    },
  );

  lab.test(
    "outage.all-down",
    {
      en: "When every node looks dead, none is tainted",
      zh: "所有节点看起来都宕机时，一个污点也不留",
    },
    (t) => {
      t.expect(new Rounds(t).run({ a: "uu", b: "f-" }, 0), {
        en: "No node in any zone is ready. The plan",
        zh: "所有可用区都没有就绪的节点。这一轮的结果",
      }).toEqual([]);
      t.expect(new Rounds(t, ["a1", "b1"]).run({ a: "uu", b: "uu" }, 0), {
        en: "No node in any zone is ready, and a1 and b1 were tainted earlier. The plan",
        zh: "所有可用区都没有就绪的节点，a1、b1 之前已被打上污点。这一轮的结果",
      }).toEqual([]);
    },
  );

  lab.test(
    "outage.excluded",
    {
      en: "A node that is excluded from the counts doesn't allow evictions",
      zh: "不参与计数的节点即使就绪，也不能恢复驱逐",
    },
    (t) => {
      const excluded = nodeWith("b1", "True", "b");
      excluded.metadata!.labels!["node.kubernetes.io/exclude-disruption"] = "";
      const nodes = [nodeWith("a1", "Unknown"), nodeWith("a2", "Unknown"), excluded];
      t.expect([...new t.student.eviction.EvictionPlanner(new ManualClock()).plan(nodes)], {
        en: "Zone a is down. Zone b's only node is ready, but has the label exclude-disruption, so zonesOf counts no ready node. The plan",
        zh: "可用区 a 全部故障。b 唯一的节点是就绪的，但带有 exclude-disruption 标签，所以 zonesOf 统计不到就绪的节点。这一轮的结果",
      }).toEqual([]);
    },
  );

  lab.test(
    "outage.read-only",
    { en: "The cached nodes are not modified", zh: "不修改缓存中的节点" },
    (t) => {
      const nodes = [nodeWith("a2", "Unknown"), nodeWith("a1", "True")];
      const before = deepCopy(nodes);
      new t.student.eviction.EvictionPlanner(new ManualClock()).plan(nodes);
      t.expect(nodes, {
        en: "plan changed the nodes that it was given. They belong to the cache, so do not modify them or reorder their list",
        zh: "plan 改动了传入的节点。它们属于缓存，不能修改节点，也不能改变列表的顺序",
      }).toEqual(before);
    },
  );
}
