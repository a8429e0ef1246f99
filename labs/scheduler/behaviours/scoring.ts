import type { Builder, Context } from "./student";

/** Scores before → after. */
function normalized(t: Context, scores: number[], { max = 100, reverse = false } = {}): number[] {
  const list = scores.map((score, i) => ({ name: `node-${i}`, score }));
  t.student.normalize_score.defaultNormalizeScore(max, reverse, list);
  return list.map(({ score }) => score);
}

const gibibyte = 1024 ** 3;

export function scoringTests(lab: Builder): void {
  lab.test(
    "score.normalize",
    {
      en: "The highest score becomes 100, and the others are scaled in proportion",
      zh: "最高分变成 100，其余按比例",
    },
    (t) => {
      t.expect(normalized(t, [2, 4, 1, 0]), {
        en: "2, 4, 1 and 0, normalized. defaultNormalizeScore changes the score of each object in place",
        zh: "2、4、1、0 归一化之后：defaultNormalizeScore 就地修改每个对象的 score",
      }).toEqual([50, 100, 25, 0]);
      t.expect(normalized(t, [300, 100, 200]), {
        en: "300, 100 and 200, normalized. Each is multiplied by 100 / 300, whatever the lowest score is, and rounded down",
        zh: "300、100、200 归一化之后：都乘以 100 / 300，与最低分无关；小数直接舍去，不四舍五入",
      }).toEqual([100, 33, 66]);
      t.expect(normalized(t, [9, 10]), {
        en: "9 and 10, normalized",
        zh: "9、10 归一化之后",
      }).toEqual([90, 100]);
      t.expect(normalized(t, [1]), {
        en: "A single score of 1, normalized",
        zh: "只有一个分数 1，归一化之后",
      }).toEqual([100]);
    },
  );

  lab.test(
    "score.normalize-exact",
    {
      en: "Multiply first, then divide, so that whole numbers stay whole",
      zh: "整数还是整数：先乘后除",
    },
    (t) => {
      t.expect(normalized(t, [100, 29, 58]), {
        en: "100, 29 and 58, normalized to 100, which must not change them. But in floating point 29 / 100 * 100 is 28.999…, while 29 * 100 / 100 is 29",
        zh: "100、29、58 归一化到 100：不变。但计算机里 29 / 100 * 100 得 28.999…，29 * 100 / 100 才是 29",
      }).toEqual([100, 29, 58]);
    },
  );

  lab.test(
    "score.normalize-reverse",
    { en: "With reverse, the highest score becomes 0", zh: "指定 reverse 时，最高分变成 0" },
    (t) => {
      t.expect(normalized(t, [1, 2, 3, 0], { reverse: true }), {
        en: "1, 2, 3 and 0, normalized with reverse. Each is 100 minus the usual result",
        zh: "1、2、3、0 反向归一化：都等于 100 减去正向的结果",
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
        [
          normalized(t, [4, 2, 1], { max: 10 }),
          normalized(t, [4, 2, 1], { max: 10, reverse: true }),
        ],
        {
          en: "4, 2 and 1, normalized with maxScore 10, without and with reverse",
          zh: "4、2、1 归一化，maxScore 为 10；以及反向",
        },
      ).toEqual([
        [10, 5, 2],
        [0, 5, 8],
      ]);
    },
  );

  lab.test(
    "score.normalize-zero",
    { en: "If all scores are 0, there is no division by zero", zh: "全部为 0 时，不能用 0 作除数" },
    (t) => {
      t.expect(normalized(t, [0, 0]), { en: "0 and 0, normalized", zh: "0、0 归一化之后" }).toEqual(
        [0, 0],
      );
      t.expect(normalized(t, [0, 0], { reverse: true }), {
        en: "0 and 0, normalized with reverse. All nodes are equally good",
        zh: "0、0 反向归一化：都一样好",
      }).toEqual([100, 100]);
      t.expect(normalized(t, [0, 0], { max: 10, reverse: true }), {
        en: "0 and 0, normalized with reverse and maxScore 10",
        zh: "0、0 反向归一化，maxScore 为 10",
      }).toEqual([10, 10]);
    },
  );

  lab.test(
    "score.least",
    { en: "LeastAllocated scores the share that stays free", zh: "LeastAllocated：剩下的空闲比例" },
    (t) => {
      const { leastAllocated } = t.student.scorers;
      t.expect(leastAllocated([1000, 4 * gibibyte], [4000, 16 * gibibyte], [1, 1]), {
        en: "1 of 4 CPUs and 4 of 16 GiB would be requested",
        zh: "占用 4 个 CPU 中的 1 个、16 GiB 中的 4 GiB",
      }).toBe(75);
      t.expect(leastAllocated([1000, 10 * gibibyte], [3000, 15 * gibibyte], [1, 1]), {
        en: "1 of 3 CPUs (66, rounded down) and 10 of 15 GiB (33, rounded down). The mean of 66 and 33 is rounded down again",
        zh: "3 个 CPU 中的 1 个（空闲 66，舍去小数），15 GiB 中的 10 GiB（空闲 33，舍去小数）；66 与 33 的平均，再舍一次",
      }).toBe(49);
      t.expect(leastAllocated([5000, 8 * gibibyte], [4000, 16 * gibibyte], [1, 1]), {
        en: "5 of 4 CPUs, which counts as 0, and 8 of 16 GiB. This can happen because scores assume a request for containers without one",
        zh: "4 个 CPU 却占 5 个（算 0 分），16 GiB 中的 8 GiB。打分时，没有写请求的容器按假定值计算，所以可能超出",
      }).toBe(25);
      t.expect(leastAllocated([5000], [4000], [1]), {
        en: "5 of 4 CPUs, and no other resource",
        zh: "4 个 CPU 却占 5 个，没有其他资源",
      }).toBe(0);
      t.expect(leastAllocated([0, 8], [4, 16], [1, 1]), {
        en: "None of 4 CPUs (100) and 8 of 16 GiB (50). A resource counts even if nothing is requested",
        zh: "4 个 CPU 一个也不占（100 分），16 GiB 占 8 GiB（50 分）。没有被请求的资源也要计入",
      }).toBe(75);
    },
  );

  lab.test(
    "score.most",
    { en: "MostAllocated scores the share that is requested", zh: "MostAllocated：占用的比例" },
    (t) => {
      const { mostAllocated } = t.student.scorers;
      t.expect(mostAllocated([1000, 12 * gibibyte], [4000, 16 * gibibyte], [1, 1]), {
        en: "1 of 4 CPUs and 12 of 16 GiB would be requested",
        zh: "占用 4 个 CPU 中的 1 个、16 GiB 中的 12 GiB",
      }).toBe(50);
      t.expect(mostAllocated([5000], [4000], [1]), {
        en: "5 of 4 CPUs, which counts as full",
        zh: "4 个 CPU 却占 5 个：按占满计算，最高 100",
      }).toBe(100);
      t.expect(mostAllocated([1, 2], [3, 3], [1, 1]), {
        en: "1 of 3 CPUs (33, rounded down) and 2 of 3 GiB (66, rounded down). The mean of 33 and 66 is rounded down again",
        zh: "3 个 CPU 占 1 个（向下取整得 33），3 GiB 占 2 GiB（向下取整得 66）。33 与 66 的平均值再向下取整",
      }).toBe(49);
      t.expect(mostAllocated([8, 0], [4, 16], [1, 1]), {
        en: "8 of 4 CPUs (100) and none of 16 GiB (0). Each resource is limited to 100 before the mean is taken",
        zh: "4 个 CPU 却占 8 个（100 分），16 GiB 内存不占（0 分）。先把每种资源限制在 100 以内，再求平均",
      }).toBe(50);
    },
  );

  lab.test(
    "score.exact",
    {
      en: "LeastAllocated and MostAllocated multiply by 100 before they divide",
      zh: "占比先乘 100，再做除法",
    },
    (t) => {
      const { leastAllocated, mostAllocated } = t.student.scorers;
      t.expect([leastAllocated([71], [100], [1]), mostAllocated([29], [100], [1])], {
        en: "71 of 100 for leastAllocated, and 29 of 100 for mostAllocated. Both are exactly 29. In floating point 29 / 100 * 100 is 28.999…",
        zh: "leastAllocated 占 100 中的 71，mostAllocated 占 100 中的 29：两个都恰好是 29。计算机里 29 / 100 * 100 得 28.999…",
      }).toEqual([29, 29]);
    },
  );

  lab.test(
    "score.weights-of-resources",
    {
      en: "Resources count with their weights, if the node has them",
      zh: "资源按权重计分，节点没有的资源不计入",
    },
    (t) => {
      const { leastAllocated, mostAllocated } = t.student.scorers;
      const of = (requested: number[], allocatable: number[], weights: number[]) => [
        leastAllocated(requested, allocatable, weights),
        mostAllocated(requested, allocatable, weights),
      ];
      t.expect(of([1000, 4 * gibibyte], [4000, 8 * gibibyte], [3, 1]), {
        en: "1 of 4 CPUs with weight 3, and 4 of 8 GiB with weight 1: leastAllocated and mostAllocated",
        zh: "4 个 CPU 中的 1 个，权重 3；8 GiB 中的 4 GiB，权重 1：least 与 most",
      }).toEqual([68, 31]);
      t.expect(of([1000, 0], [4000, 0], [1, 5]), {
        en: "1 of 4 CPUs with weight 1. The node has nothing of the second resource, which has weight 5",
        zh: "4 个 CPU 中的 1 个，权重 1；第二种资源权重 5，但节点没有",
      }).toEqual([75, 25]);
      t.expect(of([0], [0], [1]), {
        en: "A node with none of the resources",
        zh: "节点没有任何一种资源",
      }).toEqual([0, 0]);
      t.expect(of([1, 1, 4], [0, 4, 8], [5, 3, 1]), {
        en: "The node has nothing of the first resource (weight 5), although 1 is requested. Then come 1 of 4 CPUs (weight 3) and 4 of 8 GiB (weight 1): leastAllocated and mostAllocated",
        zh: "第一种资源（权重 5）请求了 1，但节点没有；后面是 4 个 CPU 占 1 个（权重 3）、8 GiB 占 4 GiB（权重 1）。leastAllocated 与 mostAllocated 的结果",
      }).toEqual([68, 31]);
    },
  );

  lab.test(
    "score.balanced",
    {
      en: "BalancedAllocation: the more even the shares, the higher the score",
      zh: "BalancedAllocation：各资源占用比例越接近越好",
    },
    (t) => {
      const { balancedAllocation } = t.student.scorers;
      const score = (requested: number[], allocatable: number[]) =>
        balancedAllocation(
          requested,
          allocatable,
          requested.map(() => 1),
        );
      t.expect(score([2, 8], [4, 16]), {
        en: "Half of the CPUs and half of the memory are requested",
        zh: "CPU 占一半，内存也占一半",
      }).toBe(100);
      t.expect(score([1, 12], [4, 16]), {
        en: "A quarter of the CPUs and three quarters of the memory. The standard deviation is 0.25",
        zh: "CPU 占四分之一，内存占四分之三：标准差是 0.25",
      }).toBe(75);
      t.expect(score([8, 0], [4, 16]), {
        en: "More CPUs than the node has, which counts as all of them, and no memory. The deviation is 0.5",
        zh: "CPU 超出总量按全部算，内存不占：标准差 0.5",
      }).toBe(50);
      t.expect(score([1, 8, 2], [4, 16, 2]), {
        en: "Three resources with the shares 0.25, 0.5 and 1. The deviation is 0.31",
        zh: "三种资源，占比 0.25、0.5、1：标准差 0.31",
      }).toBe(68);
      t.expect(score([1, 8, 0], [4, 16, 0]), {
        en: "The node has nothing of the third resource, which must be left out",
        zh: "节点没有第三种资源：不计入",
      }).toBe(87);
      t.expect(score([1, 1, 8, 2], [0, 4, 16, 2]), {
        en: "The node has nothing of the first of four resources. The other three have the shares 0.25, 0.5 and 1, so the deviation is 0.31",
        zh: "四种资源里，节点没有第一种。其余三种的占比是 0.25、0.5、1：标准差 0.31",
      }).toBe(68);
    },
  );

  lab.test(
    "score.balanced-shares",
    {
      en: "BalancedAllocation: the shares are neither rounded nor weighted",
      zh: "BalancedAllocation：占比不舍小数，也不加权",
    },
    (t) => {
      const { balancedAllocation } = t.student.scorers;
      t.expect(balancedAllocation([5, 0], [8, 16], [1, 1]), {
        en: "Shares of 0.625 and 0. The deviation is 0.3125, and only the result, 68.75, is rounded down",
        zh: "占比 0.625 和 0：标准差 0.3125，68.75 舍去小数",
      }).toBe(68);
      t.expect(balancedAllocation([2, 8], [4, 16], [3, 1]), {
        en: "Half of the CPUs with weight 3, and half of the memory with weight 1. Only the other scorers use the weights",
        zh: "CPU 占一半，权重 3；内存占一半，权重 1：权重只用于另外两个打分插件",
      }).toBe(100);
      t.expect(balancedAllocation([1, 12], [4, 16], [3, 1]), {
        en: "Shares of 0.25 with weight 3 and 0.75 with weight 1. The deviation is 0.25, whatever the weights are",
        zh: "占比 0.25（权重 3）和 0.75（权重 1）：标准差是 0.25，与权重无关",
      }).toBe(75);
    },
  );

  lab.test(
    "score.balanced-nothing",
    {
      en: "BalancedAllocation: with fewer than two shares, the node is balanced",
      zh: "BalancedAllocation：不足两个占比就算均衡",
    },
    (t) => {
      const { balancedAllocation } = t.student.scorers;
      t.expect([balancedAllocation([1], [4], [1]), balancedAllocation([1, 1], [0, 0], [1, 1])], {
        en: "A node with one of the resources, and a node with none. The deviation is 0",
        zh: "只有一种资源的节点，以及一种都没有的节点：标准差为 0",
      }).toEqual([100, 100]);
    },
  );
}
