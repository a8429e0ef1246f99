import type { Candidate } from "../starter/candidate";
import { pod } from "./manifests";
import type { Builder, Context } from "./student";

/** Victims as [priority, start], the most important first. */
type Row = readonly (readonly [number, number?])[];

function pick(
  { student }: Context,
  rows: Readonly<Record<string, Row>>,
  violations: Readonly<Record<string, number>> = {},
): string {
  const candidates = Object.entries(rows).map(([name, row]): Candidate => ({
    name,
    victims: {
      pods: row.map(([priority, start], i) =>
        pod(`${name}-${i}`, { priority, ...(start === undefined ? {} : { start }) }),
      ),
      numPDBViolations: violations[name] ?? 0,
    },
  }));
  return student.pick_node.pickOneNodeForPreemption(candidates)?.name ?? "none";
}

const lowest = -(2 ** 31);

export function choiceTests(lab: Builder): void {
  lab.test(
    "choice.budgets",
    { en: "First criterion: the fewest budget violations", zh: "第一：违反预算最少" },
    (t) => {
      t.expect(pick(t, { a: [[1]], b: [[50], [50]], c: [[1]] }, { a: 1, c: 2 }), {
        en: "On a and c one pod with priority 1 would have to go, which violates a budget; on b two pods with priority 50. The chosen node",
        zh: "a 和 c 只失去一个优先级 1 的 Pod，但会违反预算；b 失去两个优先级 50 的。选中的节点",
      }).toBe("b");
      t.expect(pick(t, {}), {
        en: "The result without any candidates",
        zh: "一个候选都没有时的结果",
      }).toBe("none");
      t.expect(pick(t, { a: [[1], [1]], b: [[50]], c: [[1], [1]] }, { a: 2, b: 1, c: 2 }), {
        en: "All nodes violate budgets: a and c twice, and b once, with a more important victim. The chosen node",
        zh: "每个节点都会违反预算：a 和 c 两次；b 一次，但它的牺牲者更重要。选中的节点",
      }).toBe("b");
    },
  );

  lab.test(
    "choice.highest",
    {
      en: "Second criterion: the most important victim has the lowest priority",
      zh: "第二：最重要的牺牲者优先级最低",
    },
    (t) => {
      t.expect(pick(t, { a: [[10]], b: [[9], [9], [9]] }), {
        en: "On a one pod with priority 10 would have to go, on b three with priority 9. The chosen node",
        zh: "a 失去一个优先级 10 的 Pod，b 失去三个优先级 9 的。选中的节点",
      }).toBe("b");
      t.expect(pick(t, { a: [[-5]], b: [[-10], [-10]], c: [[0], [-20]] }), {
        en: "The victims have the priority -5 on a, -10 and -10 on b, and 0 and -20 on c. The chosen node",
        zh: "牺牲者的优先级：a 上是 -5，b 上是 -10 和 -10，c 上是 0 和 -20。选中的节点",
      }).toBe("b");
      t.expect(pick(t, { a: [[1]], b: [[9]], c: [[10]] }, { a: 1 }), {
        en: "a has the least important victim, but it alone violates a budget, so it is out. The victims on b and c have the priorities 9 and 10. The chosen node",
        zh: "a 的牺牲者最不重要，但只有它违反预算，所以已经出局。b 和 c 的牺牲者优先级分别是 9 和 10。选中的节点",
      }).toBe("b");
    },
  );

  lab.test(
    "choice.sum",
    {
      en: "Third criterion: the smallest sum of priorities, where more pods are never better",
      zh: "第三：优先级之和最小，而且每个 Pod 都会增加总和",
    },
    (t) => {
      t.expect(pick(t, { a: [[9], [8]], b: [[9], [1]] }), {
        en: "On a pods with priorities 9 and 8 would have to go, on b 9 and 1. The chosen node",
        zh: "a 失去优先级 9 和 8 的 Pod，b 失去 9 和 1 的。选中的节点",
      }).toBe("b");
      t.expect(pick(t, { a: [[-5], [-5]], b: [[-5]] }), {
        en: "On a two pods with priority -5 would have to go, on b one. The plain sums are -10 and -5. Adding 2^31 for each pod makes sure that more pods are never better. The chosen node",
        zh: "a 失去两个优先级 -5 的 Pod，b 失去一个。直接求和是 -10 和 -5；每个 Pod 再加 2^31，牺牲者多一个，总和就更大。选中的节点",
      }).toBe("b");
      t.expect(pick(t, { a: [[5], [lowest + 1]], b: [[5], [lowest], [lowest]], c: [[5], [1]] }), {
        en: "Besides a victim with priority 5, a has one with -2^31 + 1, b has two with -2^31, which add 0 each, and c has one with 1. The sum comes before the number of victims. The chosen node",
        zh: "除了一个优先级 5 的牺牲者，a 还有一个 -2^31 + 1 的，b 还有两个 -2^31 的（对总和的贡献都是 0），c 还有一个 1 的。先比总和，再比个数。选中的节点",
      }).toBe("b");
    },
  );

  lab.test(
    "choice.count",
    { en: "Fourth criterion: the fewest victims", zh: "第四：牺牲者最少" },
    (t) => {
      t.expect(pick(t, { a: [[5], [lowest]], b: [[5]] }), {
        en: "The second victim on node a has the lowest possible priority, -2^31, which adds 0 to the sum. The chosen node",
        zh: "a 上第二个牺牲者的优先级是最小值 -2^31：对总和的贡献为 0。选中的节点",
      }).toBe("b");
      t.expect(
        pick(t, {
          a: [
            [5, 30],
            [lowest, 30],
          ],
          b: [[5, 10]],
          c: [
            [5, 40],
            [lowest, 40],
          ],
        }),
        {
          en: "The sums are equal. a and c have two victims that started late, and b has one that started early. The number comes before the start. The chosen node",
          zh: "总和相同。a 和 c 各有两个启动较晚的牺牲者，b 只有一个启动较早的。先比个数，再比启动时间。选中的节点",
        },
      ).toBe("b");
    },
  );

  lab.test(
    "choice.start",
    {
      en: "Fifth criterion: the most important victims started latest",
      zh: "第五：最重要的牺牲者启动得最晚的节点",
    },
    (t) => {
      t.expect(
        pick(t, {
          a: [
            [5, 10],
            [1, 0],
          ],
          b: [
            [5, 20],
            [1, 0],
          ],
        }),
        {
          en: "The victims with priority 5 started at 12:10 on a and at 12:20 on b, so less work is lost on b. The chosen node",
          zh: "优先级 5 的 Pod 在 a 上 12:10 启动，在 b 上 12:20 启动；b 上损失的工作更少。选中的节点",
        },
      ).toBe("b");
      t.expect(
        pick(t, {
          a: [
            [5, 30],
            [5, 1],
          ],
          b: [
            [5, 10],
            [5, 11],
          ],
        }),
        {
          en: "Each node has two victims with priority 5, and the earlier one counts: 12:01 on a, and 12:10 on b. The chosen node",
          zh: "每个节点上都有两个优先级 5 的牺牲者。以最早的为准：a 是 12:01，b 是 12:10。选中的节点",
        },
      ).toBe("b");
      t.expect(
        pick(t, {
          a: [
            [5, 10],
            [1, 40],
          ],
          b: [
            [5, 20],
            [1, 5],
          ],
        }),
        {
          en: "The victim with priority 1 started at 12:05 on b and at 12:40 on a. It must not count, because only the most important victims do. The chosen node",
          zh: "优先级 1 的 Pod 在 b 上 12:05 启动，在 a 上 12:40：只看优先级最高的牺牲者。选中的节点",
        },
      ).toBe("b");
      t.expect(pick(t, { a: [[5, 50]], b: [[5]], c: [[5, 55]] }), {
        en: "The victim on b has not started yet, which counts as later than any start. The chosen node",
        zh: "b 上的牺牲者还没有启动，这比任何启动时间都晚。选中的节点",
      }).toBe("b");
    },
  );

  lab.test(
    "choice.first",
    { en: "If all nodes are equal, the first one is chosen", zh: "都一样时取第一个" },
    (t) => {
      t.expect(pick(t, { c: [[5, 10]], a: [[5, 10]], b: [[5, 10]] }), {
        en: "The candidates are c, a and b, in this order, and equal in everything. The chosen node",
        zh: "依次是 c、a、b，各项标准都相同。选中的节点",
      }).toBe("c");
      t.expect(pick(t, { a: [[9]], c: [[5]], b: [[5]] }), {
        en: "a is worse than the others. c and b follow in this order, and are equal: neither victim has started. The chosen node",
        zh: "a 比其他节点差。后面依次是 c、b，两者完全相同，牺牲者都还没有启动。选中的节点",
      }).toBe("c");
    },
  );
}
