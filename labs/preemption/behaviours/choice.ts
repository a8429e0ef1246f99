import { checkReturnType, optionalObjectType } from "@/labs/world/testing/return-type";
import { frozen } from "@/labs/world/testing/given";
import type { Candidate } from "../starter/candidate";
import { pod } from "./manifests";
import type { Builder, Context } from "./student";

/** Victims as [priority, start], the most important first. */
type Row = readonly (readonly [number, number?])[];

function pick(
  t: Context,
  rows: Readonly<Record<string, Row>>,
  violations: Readonly<Record<string, number>> = {},
): string {
  const candidates = frozen(
    Object.entries(rows).map(([name, row]): Candidate => ({
      name,
      victims: {
        pods: row.map(([priority, start], i) =>
          pod(`${name}-${i}`, { priority, ...(start === undefined ? {} : { start }) }),
        ),
        numPDBViolations: violations[name] ?? 0,
      },
    })),
  );
  const picked = t.student.pick_node.pickOneNodeForPreemption(candidates);
  checkReturnType(t, "pickOneNodeForPreemption", optionalObjectType, picked);
  return picked?.name ?? "none";
}

const lowest = -(2 ** 31);

export function choiceTests(lab: Builder): void {
  lab.test(
    "choice.budgets",
    { en: "First criterion: the fewest budget violations", zh: "第一条标准：违反预算最少" },
    (t) => {
      t.expect(pick(t, { a: [[1]], b: [[50], [50]], c: [[1]] }, { a: 1, c: 2 }), {
        en: 'Nodes "a" and "c" each have one victim (priority 1), which violates a budget. Node "b" has two (priority 50) and no violations, so it should be chosen',
        zh: "节点 a 和 c 各有一个牺牲者（优先级 1），但会违反预算；b 有两个（优先级 50），不违反预算，应选 b",
      }).toBe("b");
      t.expect(pick(t, {}), {
        en: "Without candidates, no node should be chosen",
        zh: "没有候选节点时，不应选出任何节点",
      }).toBe("none");
      t.expect(pick(t, { a: [[1], [1]], b: [[50]], c: [[1], [1]] }, { a: 2, b: 1, c: 2 }), {
        en: 'Nodes "a" and "c" each violate budgets twice, and "b" only once. Node "b" should be chosen, although its victim is more important',
        zh: "节点 a 和 c 各违反预算两次，b 只有一次。即使 b 的牺牲者更重要，也应选 b",
      }).toBe("b");
    },
  );

  lab.test(
    "choice.highest",
    {
      en: "Second criterion: the most important victim has the lowest priority",
      zh: "第二条标准：最重要的牺牲者优先级最低",
    },
    (t) => {
      t.expect(pick(t, { a: [[10]], b: [[9], [9], [9]] }), {
        en: 'Node "a" has one victim with priority 10, and "b" has three with priority 9. Node "b" should be chosen',
        zh: "节点 a 有一个优先级 10 的牺牲者，b 有三个优先级 9 的，应选 b",
      }).toBe("b");
      t.expect(pick(t, { a: [[-5]], b: [[-10], [-10]], c: [[0], [-20]] }), {
        en: 'The victims\' priorities are -5 on node "a", -10 and -10 on "b", and 0 and -20 on "c". The highest priority is lowest on "b", so it should be chosen',
        zh: "牺牲者的优先级：节点 a 上是 -5，b 上是 -10 和 -10，c 上是 0 和 -20。b 上最重要的牺牲者优先级最低，应选 b",
      }).toBe("b");
      t.expect(pick(t, { a: [[1]], b: [[9]], c: [[10]] }, { a: 1 }), {
        en: 'Node "a" has the least important victim, but only it violates a budget. The victims on "b" and "c" have priorities 9 and 10, so "b" should be chosen',
        zh: "节点 a 的牺牲者最不重要，但只有它违反预算。b 和 c 的牺牲者优先级分别是 9 和 10，应选 b",
      }).toBe("b");
    },
  );

  lab.test(
    "choice.sum",
    {
      en: "Third criterion: the smallest sum of priorities, with 2^31 added to each",
      zh: "第三条标准：优先级各加 2^31 之后，总和最小",
    },
    (t) => {
      t.expect(pick(t, { a: [[9], [8]], b: [[9], [1]] }), {
        en: 'The victims\' priorities are 9 and 8 on node "a", and 9 and 1 on "b". Node "b" has the smaller sum, so it should be chosen',
        zh: "牺牲者的优先级：节点 a 上是 9 和 8，b 上是 9 和 1。b 的总和更小，应选 b",
      }).toBe("b");
      t.expect(pick(t, { a: [[-5], [-5]], b: [[-5]] }), {
        en: 'Node "a" has two victims with priority -5, and "b" has one, so "b" should be chosen. Add 2^31 to each priority, so that more victims never give a smaller sum',
        zh: "节点 a 有两个优先级 -5 的牺牲者，b 只有一个，应选 b。每个优先级都要加 2^31，否则优先级为负时，牺牲者越多，总和反而越小",
      }).toBe("b");
      t.expect(pick(t, { a: [[5], [lowest + 1]], b: [[5], [lowest], [lowest]], c: [[5], [1]] }), {
        en: 'Each node has a victim with priority 5. The other victims\' priorities are -2^31 + 1 on node "a", -2^31 and -2^31 on "b", and 1 on "c". Node "b" has the smallest sum, so it should be chosen despite having the most victims',
        zh: "每个节点都有一个优先级 5 的牺牲者。此外 a 有一个 -2^31 + 1 的，b 有两个 -2^31 的，c 有一个 1 的。b 的总和最小，即使牺牲者最多，也应选 b",
      }).toBe("b");
    },
  );

  lab.test(
    "choice.count",
    { en: "Fourth criterion: the fewest victims", zh: "第四条标准：牺牲者最少" },
    (t) => {
      t.expect(pick(t, { a: [[5], [lowest]], b: [[5]] }), {
        en: 'The second victim on node "a" has priority -2^31, which adds 0, so the sums are equal. Node "b" has fewer victims, so it should be chosen',
        zh: "节点 a 的第二个牺牲者优先级是 -2^31，对总和的贡献为 0，所以总和相同。b 的牺牲者更少，应选 b",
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
          en: 'The sums are equal. Nodes "a" and "c" each have two victims that started late, and "b" has one that started early. The count matters more than the start time, so "b" should be chosen',
          zh: "总和相同。节点 a 和 c 各有两个启动较晚的牺牲者，b 只有一个启动较早的。先比个数，再比启动时间，应选 b",
        },
      ).toBe("b");
    },
  );

  lab.test(
    "choice.start",
    {
      en: "Fifth criterion: the most important victims started latest",
      zh: "第五条标准：最重要的牺牲者启动最晚",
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
          en: 'The most important victim started at 12:10 on node "a", and at 12:20 on "b". Less work is lost on "b", so it should be chosen',
          zh: "最重要的牺牲者在节点 a 上 12:10 启动，在 b 上 12:20 启动。b 上损失的工作更少，应选 b",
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
          en: 'Each node has two victims with priority 5. The earlier one started at 12:01 on node "a", and at 12:10 on "b", so "b" should be chosen',
          zh: "每个节点都有两个优先级 5 的牺牲者，较早的那个在 a 上是 12:01 启动，在 b 上是 12:10，应选 b",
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
          en: 'The most important victim started later on node "b", so "b" should be chosen. The start times of the victims with priority 1 should not count',
          zh: "节点 b 上最重要的牺牲者启动更晚，应选 b。优先级为 1 的牺牲者的启动时间不应参与比较",
        },
      ).toBe("b");

      t.expect(pick(t, { a: [[5, 50]], b: [[5]], c: [[5, 55]] }), {
        en: 'The victim on node "b" hasn\'t started yet, which counts as the latest start, so "b" should be chosen',
        zh: "节点 b 上的牺牲者还没有启动，算作启动最晚，应选 b",
      }).toBe("b");
    },
  );

  lab.test(
    "choice.first",
    { en: "If all nodes are equal, the first one is chosen", zh: "所有标准都相同时，取第一个节点" },
    (t) => {
      t.expect(pick(t, { c: [[5, 10]], a: [[5, 10]], b: [[5, 10]] }), {
        en: 'The candidates "c", "a" and "b" are tied on every criterion. The first in the list should be chosen',
        zh: "候选节点依次是 c、a、b，各项标准都相同，应选列表中的第一个",
      }).toBe("c");
      t.expect(pick(t, { a: [[9]], c: [[5]], b: [[5]] }), {
        en: 'Node "a" is worse than the others. Nodes "c" and "b" are tied, because neither victim has started. Node "c" comes first, so it should be chosen',
        zh: "节点 a 比其他节点差。c 和 b 的牺牲者都还没有启动，不分上下。c 排在前面，应选 c",
      }).toBe("c");
    },
  );
}
