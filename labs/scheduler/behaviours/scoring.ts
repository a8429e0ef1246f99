import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import type { Builder, Context } from "./student";

/** Scores before → after. */
function normalized(t: Context, scores: number[], { max = 100, reverse = false } = {}): number[] {
  const list = scores.map((score, i) => ({ name: `node-${i}`, score }));
  t.student.normalize_score.defaultNormalizeScore(max, reverse, Object.freeze(list));
  return list.map(({ score }) => score);
}

type Scorer = Context["student"]["scorers"]["leastAllocated"];

/** The student's scorers, which get lists that they cannot change. */
function scorersOf(t: Context) {
  const { leastAllocated, mostAllocated, balancedAllocation } = t.student.scorers;
  const guard =
    (scorer: Scorer): Scorer =>
    (...lists) =>
      scorer(...frozen(lists));
  return {
    leastAllocated: guard(leastAllocated),
    mostAllocated: guard(mostAllocated),
    balancedAllocation: guard(balancedAllocation),
  };
}

const gibibyte = 1024 ** 3;

export function normalizeTests(lab: Builder): void {
  lab.test(
    "score.normalize",
    {
      en: "The highest score becomes 100, and the others are scaled in proportion",
      zh: "最高分变成 100，其余按比例",
    },
    (t) => {
      t.expect(normalized(t, [2, 4, 1, 0]), {
        en: "defaultNormalizeScore should scale 2, 4, 1 and 0 so that the highest is 100. It must change each object's score in place",
        zh: "defaultNormalizeScore 应按比例换算 2、4、1、0，使最高分为 100，并且直接修改每个对象的 score",
      }).toEqual([50, 100, 25, 0]);
      t.expect(normalized(t, [300, 100, 200]), {
        en: "The scores 300, 100 and 200 should each be multiplied by 100 / 300 and rounded down. The lowest score doesn't affect the result",
        zh: "300、100、200 都应乘以 100 / 300 并向下取整，与最低分无关",
      }).toEqual([100, 33, 66]);
      t.expect(normalized(t, [9, 10]), {
        en: "The scores 9 and 10 should be scaled in proportion, so that the highest is 100",
        zh: "9 和 10 应按比例换算，使最高分为 100",
      }).toEqual([90, 100]);
      t.expect(normalized(t, [1]), {
        en: "A single score of 1 should be normalized to 100",
        zh: "只有一个分数 1 时，应归一化为 100",
      }).toEqual([100]);
    },
  );

  lab.test(
    "score.normalize-exact",
    {
      en: "Normalizing multiplies before it divides, to avoid floating-point error",
      zh: "归一化时先乘后除，避免浮点误差",
    },
    (t) => {
      t.expect(normalized(t, [100, 29, 58]), {
        en: "Normalizing 100, 29 and 58 should not change them. Multiply first: in floating point, 29 / 100 * 100 is 28.999…, while 29 * 100 / 100 is 29",
        zh: "100、29、58 归一化之后应保持不变。请先乘后除：浮点运算里 29 / 100 * 100 得 28.999…，29 * 100 / 100 才是 29",
      }).toEqual([100, 29, 58]);
    },
  );

  lab.test(
    "score.normalize-reverse",
    { en: "With reverse, the highest score becomes 0", zh: "指定 reverse 时，最高分变成 0" },
    (t) => {
      t.expect(normalized(t, [1, 2, 3, 0], { reverse: true }), {
        en: "The scores 1, 2, 3 and 0 were normalized with reverse. Each score should be scaled and rounded down first, and then subtracted from 100",
        zh: "对 1、2、3、0 做反向归一化。每个结果应等于 100 减去正向取整后的结果",
      }).toEqual([67, 34, 0, 100]);
    },
  );

  lab.test(
    "score.normalize-max",
    {
      en: "The highest score becomes maxScore, which is not always 100",
      zh: "最高分变成 maxScore，不一定是 100",
    },
    (t) => {
      t.expect(
        {
          forward: normalized(t, [4, 2, 1], { max: 10 }),
          reverse: normalized(t, [4, 2, 1], { max: 10, reverse: true }),
        },
        {
          en: "The scores 4, 2 and 1 should be normalized to a maxScore of 10, not 100",
          zh: "maxScore 为 10 时，4、2、1 应按 10 而不是 100 归一化",
        },
      ).toEqual({ forward: [10, 5, 2], reverse: [0, 5, 8] });
    },
  );

  lab.test(
    "score.normalize-zero",
    { en: "If all scores are 0, there is no division by zero", zh: "全部为 0 时，不能用 0 作除数" },
    (t) => {
      t.expect(normalized(t, [0, 0]), {
        en: "If all scores are 0, they should stay 0",
        zh: "分数全为 0 时，归一化之后仍应为 0",
      }).toEqual([0, 0]);
      t.expect(normalized(t, [0, 0], { reverse: true }), {
        en: "If all scores are 0, reverse should turn them all into 100",
        zh: "分数全为 0 时，反向归一化之后应全为 100",
      }).toEqual([100, 100]);
      t.expect(normalized(t, [0, 0], { max: 10, reverse: true }), {
        en: "If all scores are 0 and maxScore is 10, reverse should turn them all into 10",
        zh: "分数全为 0、maxScore 为 10 时，反向归一化之后应全为 10",
      }).toEqual([10, 10]);
    },
  );
}

export function scorerTests(lab: Builder): void {
  lab.test(
    "score.least",
    {
      en: "LeastAllocated scores the fraction that stays free",
      zh: "LeastAllocated 按空闲比例打分",
    },
    (t) => {
      const { leastAllocated } = scorersOf(t);
      t.expect(leastAllocated([1000, 4 * gibibyte], [4000, 16 * gibibyte], [1, 1]), {
        en: "With 1 of 4 CPUs and 4 of 16 GiB requested, leastAllocated should return the percentage that stays free",
        zh: "4 个 CPU 占用 1 个，16 GiB 占用 4 GiB。leastAllocated 应返回空闲的百分比",
      }).toBe(75);
      t.expect(leastAllocated([1000, 10 * gibibyte], [3000, 15 * gibibyte], [1, 1]), {
        en: "1 of 3 CPUs and 10 of 15 GiB are requested. leastAllocated should round each score down (66 and 33), and then round their mean down too",
        zh: "3 个 CPU 占用 1 个，15 GiB 占用 10 GiB。leastAllocated 应先把每项得分向下取整（66 和 33），求平均后再向下取整",
      }).toBe(49);
      t.expect(leastAllocated([5000, 8 * gibibyte], [4000, 16 * gibibyte], [1, 1]), {
        en: "5 CPUs are requested on a 4-CPU node, along with 8 of 16 GiB. leastAllocated should give the overcommitted CPU a score of 0. A node can be overcommitted here because scoring assigns default requests to containers that have none",
        zh: "4 个 CPU 占用了 5 个，16 GiB 占用 8 GiB。leastAllocated 应给超额的 CPU 打 0 分。打分时没写请求的容器按默认值计算，所以可能超额",
      }).toBe(25);
      t.expect(leastAllocated([5000], [4000], [1]), {
        en: "With 5 CPUs requested on a 4-CPU node, leastAllocated should return 0, not a negative score",
        zh: "4 个 CPU 占用了 5 个，leastAllocated 应返回 0，而不是负数",
      }).toBe(0);
      t.expect(leastAllocated([0, 8], [4, 16], [1, 1]), {
        en: "0 of 4 CPUs (score 100) and 8 of 16 GiB (score 50) are requested. leastAllocated should count a resource even if none of it is requested",
        zh: "4 个 CPU 全部空闲（100 分），16 GiB 占用 8 GiB（50 分）。没有被请求的资源，leastAllocated 也应计入",
      }).toBe(75);
    },
  );

  lab.test(
    "score.most",
    {
      en: "MostAllocated scores the fraction that is requested",
      zh: "MostAllocated 按占用比例打分",
    },
    (t) => {
      const { mostAllocated } = scorersOf(t);
      t.expect(mostAllocated([1000, 12 * gibibyte], [4000, 16 * gibibyte], [1, 1]), {
        en: "With 1 of 4 CPUs and 12 of 16 GiB requested, mostAllocated should return the mean of the two percentages",
        zh: "4 个 CPU 占用 1 个，16 GiB 占用 12 GiB。mostAllocated 应返回两个百分比的平均值",
      }).toBe(50);
      t.expect(mostAllocated([5000], [4000], [1]), {
        en: "With 5 CPUs requested on a 4-CPU node, mostAllocated should cap the score at 100",
        zh: "4 个 CPU 占用了 5 个，mostAllocated 的得分最高只能是 100",
      }).toBe(100);
      t.expect(mostAllocated([1, 2], [3, 3], [1, 1]), {
        en: "1 of 3 CPUs and 2 of 3 GiB are requested. mostAllocated should round each score down (33 and 66), and then round their mean down too",
        zh: "3 个 CPU 占用 1 个，3 GiB 占用 2 GiB。mostAllocated 应先把每项得分向下取整（33 和 66），求平均后再向下取整",
      }).toBe(49);
      t.expect(mostAllocated([8, 0], [4, 16], [1, 1]), {
        en: "8 CPUs are requested on a 4-CPU node, and none of its 16 GiB. mostAllocated should cap each score at 100 before taking the mean",
        zh: "4 个 CPU 占用了 8 个，16 GiB 内存全部空闲。mostAllocated 应先把每项得分限制在 100 以内，再求平均",
      }).toBe(50);
    },
  );

  lab.test(
    "score.exact",
    {
      en: "LeastAllocated and MostAllocated multiply by 100 before they divide",
      zh: "LeastAllocated 和 MostAllocated 先乘 100，再做除法",
    },
    (t) => {
      const { leastAllocated, mostAllocated } = scorersOf(t);
      t.expect(
        { least: leastAllocated([71], [100], [1]), most: mostAllocated([29], [100], [1]) },
        {
          en: "With 29 of 100 free (leastAllocated) or requested (mostAllocated), the score should be exactly 29. Multiply first: in floating point, 29 / 100 * 100 is 28.999…",
          zh: "总量 100 中空闲 29（leastAllocated）或占用 29（mostAllocated）时，得分应恰好是 29。请先乘后除：浮点运算里 29 / 100 * 100 得 28.999…",
        },
      ).toEqual({ least: 29, most: 29 });
    },
  );

  lab.test(
    "score.weights-of-resources",
    {
      en: "Resources are weighted, and those that the node doesn't have are skipped",
      zh: "资源按权重计分，节点没有的资源不计入",
    },
    (t) => {
      const { leastAllocated, mostAllocated } = scorersOf(t);
      const of = (requested: number[], allocatable: number[], weights: number[]) => ({
        least: leastAllocated(requested, allocatable, weights),
        most: mostAllocated(requested, allocatable, weights),
      });
      t.expect(of([1000, 4 * gibibyte], [4000, 8 * gibibyte], [3, 1]), {
        en: "1 of 4 CPUs (weight 3) and 4 of 8 GiB (weight 1) are requested. Both scorers should return the weighted mean",
        zh: "4 个 CPU 占用 1 个（权重 3），8 GiB 占用 4 GiB（权重 1）。两个打分函数都应返回加权平均值",
      }).toEqual({ least: 68, most: 31 });
      t.expect(of([1000, 0], [4000, 0], [1, 5]), {
        en: "1 of 4 CPUs is requested (weight 1). The node has none of the second resource (weight 5), so both scorers should skip it",
        zh: "4 个 CPU 占用 1 个（权重 1）。节点没有第二种资源（权重 5），两个打分函数都应跳过它",
      }).toEqual({ least: 75, most: 25 });
      t.expect(of([0], [0], [1]), {
        en: "If the node has none of the resources, both scorers should return 0",
        zh: "节点没有任何一种资源时，两个打分函数都应返回 0",
      }).toEqual({ least: 0, most: 0 });
      t.expect(of([1, 1, 4], [0, 4, 8], [5, 3, 1]), {
        en: "The node has none of the first resource (weight 5), so both scorers should skip it, even though 1 unit is requested. The other requests are 1 of 4 CPUs (weight 3) and 4 of 8 GiB (weight 1)",
        zh: "第一种资源（权重 5）请求了 1，但节点没有，两个打分函数都应跳过它。其余是 4 个 CPU 占用 1 个（权重 3）、8 GiB 占用 4 GiB（权重 1）",
      }).toEqual({ least: 68, most: 31 });
    },
  );

  lab.test(
    "score.balanced",
    {
      en: "BalancedAllocation scores higher when resources are used more evenly",
      zh: "BalancedAllocation：各资源占用比例越接近越好",
    },
    (t) => {
      const { balancedAllocation } = scorersOf(t);
      const score = (requested: number[], allocatable: number[]) =>
        balancedAllocation(
          requested,
          allocatable,
          requested.map(() => 1),
        );
      t.expect(score([2, 8], [4, 16]), {
        en: "Half of the CPU and half of the memory are requested, which should get a perfect score",
        zh: "CPU 和内存各占用一半，应得满分",
      }).toBe(100);
      t.expect(score([1, 12], [4, 16]), {
        en: "A quarter of the CPU and three quarters of the memory are requested, so the standard deviation is 0.25. The score",
        zh: "CPU 占用四分之一，内存占用四分之三，标准差是 0.25。得分",
      }).toBe(75);
      t.expect(score([8, 0], [4, 16]), {
        en: "The CPU is overcommitted, so its fraction should be capped at 1. No memory is requested, so the standard deviation is 0.5. The score",
        zh: "CPU 超额，占用比例应按 1 计算；内存全部空闲，所以标准差是 0.5。得分",
      }).toBe(50);
      t.expect(score([1, 8, 2], [4, 16, 2]), {
        en: "The requested fractions of three resources are 0.25, 0.5 and 1, so the standard deviation is 0.31. The score",
        zh: "三种资源的占用比例是 0.25、0.5、1，标准差是 0.31。得分",
      }).toBe(68);
      t.expect(score([1, 8, 0], [4, 16, 0]), {
        en: "The node has none of the third resource, so balancedAllocation should skip it",
        zh: "节点没有第三种资源，balancedAllocation 应跳过它",
      }).toBe(87);
      t.expect(score([1, 1, 8, 2], [0, 4, 16, 2]), {
        en: "The node has none of the first of four resources. The fractions of the others are 0.25, 0.5 and 1, so the standard deviation is 0.31. The score",
        zh: "四种资源里，节点没有第一种。其余三种的占用比例是 0.25、0.5、1，标准差是 0.31。得分",
      }).toBe(68);
    },
  );

  lab.test(
    "score.balanced-shares",
    {
      en: "BalancedAllocation neither rounds nor weights the fractions",
      zh: "BalancedAllocation 的占用比例不取整，也不加权",
    },
    (t) => {
      const { balancedAllocation } = scorersOf(t);
      t.expect(balancedAllocation([5, 0], [8, 16], [1, 1]), {
        en: "The fractions are 0.625 and 0, so the standard deviation is 0.3125. Only the final result, 68.75, should be rounded down",
        zh: "占用比例是 0.625 和 0，标准差是 0.3125。只有最终结果 68.75 需要向下取整",
      }).toBe(68);
      t.expect(balancedAllocation([2, 8], [4, 16], [3, 1]), {
        en: "Half of the CPU (weight 3) and half of the memory (weight 1) are requested. balancedAllocation should ignore the weights",
        zh: "CPU（权重 3）和内存（权重 1）各占用一半。balancedAllocation 不应使用权重",
      }).toBe(100);
      t.expect(balancedAllocation([1, 12], [4, 16], [3, 1]), {
        en: "The fractions are 0.25 (weight 3) and 0.75 (weight 1). The standard deviation should be 0.25, regardless of the weights",
        zh: "占用比例是 0.25（权重 3）和 0.75（权重 1）。标准差应为 0.25，与权重无关",
      }).toBe(75);
    },
  );

  lab.test(
    "score.balanced-nothing",
    {
      en: "BalancedAllocation treats a node with fewer than two resources as balanced",
      zh: "资源不足两种时，BalancedAllocation 视为均衡",
    },
    (t) => {
      const { balancedAllocation } = scorersOf(t);
      expectEach(
        t,
        [balancedAllocation([1], [4], [1]), balancedAllocation([1, 1], [0, 0], [1, 1])],
        {
          en: "With one resource or none, the standard deviation is 0, so both nodes should score 100",
          zh: "只有一种资源或没有资源时，标准差为 0，两个节点都应得 100 分",
        },
        [
          { en: "The node with one resource", zh: "只有一种资源的节点" },
          { en: "The node with none", zh: "没有资源的节点" },
        ],
      ).toEqual([100, 100]);
    },
  );
}
