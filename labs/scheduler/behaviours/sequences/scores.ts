import type { NodeScore, ScorePlugin } from "@reconcile/api";
import { pod } from "@/labs/world/manifests";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import { MapCycleState } from "../../framework/cycle_state";
import { IncrementalNodeInfo } from "../../framework/node_info";
import { thrownBy } from "../scene";
import type { Context } from "../student";

const rules = {
  normalize: {
    en: "The scores are scaled so that the highest becomes maxScore, exactly and rounded down. With reverse, each is then subtracted from maxScore.",
    zh: "分数按比例缩放到最高为 maxScore，精确计算并向下取整。reverse 为真时，再用 maxScore 去减。",
  },
  mean: {
    en: "The score is the weighted mean of each resource's percentage, with exact arithmetic. Both the percentages and the mean are rounded down, and resources that the node lacks are skipped.",
    zh: "分数是各资源百分比的加权平均，要精确计算。百分比和平均值都向下取整，节点没有的资源跳过。",
  },
  balanced: {
    en: "The score is (1 − population standard deviation) × 100, rounded down. The fractions are capped at 1, and neither rounded nor weighted.",
    zh: "分数是（1 − 总体标准差）× 100，向下取整。各比例以 1 为上限，不取整，也不加权。",
  },
  order: {
    en: "There is one result per node, in the order of the nodes.",
    zh: "每个节点一个结果，顺序与节点相同。",
  },
  raw: {
    en: "rawScores holds the values that score returned, for the plugins that are not skipped.",
    zh: "rawScores 保存各个未跳过的插件的 score 返回值。",
  },
  weighted: {
    en: "scores holds each plugin's normalized score times its weight, and totalScore is their sum.",
    zh: "scores 保存每个插件归一化之后的分数乘以权重，totalScore 是它们的和。",
  },
  once: {
    en: "normalizeScore is called once for each plugin that is not skipped, with its scores for all nodes.",
    zh: "每个未跳过的插件的 normalizeScore 只调用一次，传入它给所有节点的分数。",
  },
  range: {
    en: "A score outside 0 to 100 after normalizing throws an Error.",
    zh: "归一化之后的分数不在 0 到 100 之间时，应抛出 Error。",
  },
};

const lastResult = { en: "the result of the last call", zh: "最后一次调用的返回值" };

/** Stage 3: scores at which floating-point shortcuts and 32-bit integers go wrong. */
export function normalizeSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    while (run.next()) {
      const maxScore = run.pick(100, 100, 10, 7, 1_000);
      const reverse = run.chance(0.4);
      const unit = run.pick(1, 1, 3, 7, 11, 49, 2 ** 32);
      const raw = run.list(0, 4, () => unit * run.pick(0, 1, 9, 10, 29, 57, 100, 100));
      const list = raw.map((score, i) => ({ name: `n${i}`, score }));
      run.note(["defaultNormalizeScore", maxScore, reverse, raw]);
      t.student.normalize_score.defaultNormalizeScore(maxScore, reverse, list);
      const scaled = raw.map((score) => Math.floor((maxScore * score) / Math.max(1, ...raw)));
      run.check(
        rules.normalize,
        { en: "the scores after the last call", zh: "最后一次调用之后的分数" },
        list.map(({ score }) => score),
        scaled.map((score) => (reverse ? maxScore - score : score)),
      );
    }
  });
}

/** Stage 11: amounts at which floating-point shortcuts and 32-bit integers go wrong. */
export function scorerSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    const { scorers } = t.student;
    while (run.next()) {
      const common = run.pick(0, 7, 29, 43, 58, 71, 100);
      const allocatable = run.list(1, 5, () => 100 * run.pick(0, 1, 3, 40, 77, 2 ** 33));
      const requested = allocatable.map((amount) =>
        Math.max(
          0,
          (amount / 100) * (run.chance(0.6) ? common : run.random.int(0, 130)) +
            run.pick(0, 0, 0, 1, -1),
        ),
      );
      const weights = allocatable.map(() => run.pick(1, 1, 2, 3, 7, 100));
      const present = allocatable.flatMap((amount, i) =>
        amount > 0 ? [{ amount, taken: Math.min(amount, requested[i]!), weight: weights[i]! }] : [],
      );
      const weightSum = Math.max(1, sum(present.map(({ weight }) => weight)));
      for (const name of ["leastAllocated", "mostAllocated"] as const) {
        const parts = present.map(
          ({ amount, taken, weight }) =>
            weight *
            Math.floor((100 * (name === "mostAllocated" ? taken : amount - taken)) / amount),
        );
        run.note([name, requested, allocatable, weights]);
        run.check(
          rules.mean,
          lastResult,
          scorers[name]([...requested], [...allocatable], [...weights]),
          Math.floor(sum(parts) / weightSum),
        );
      }
      const fractions = present.map(({ amount, taken }) => taken / amount);
      const count = Math.max(1, fractions.length);
      const mean = sum(fractions) / count;
      const exact =
        100 * (1 - Math.sqrt(sum(fractions.map((one) => (one - mean) * (one - mean))) / count));
      run.note(["balancedAllocation", requested, allocatable, weights]);
      const actual = scorers.balancedAllocation([...requested], [...allocatable], [...weights]);
      // At a whole number, the last bit of the square root decides, so both neighbors are accepted.
      if (actual !== Math.floor(exact - 1e-5))
        run.check(rules.balanced, lastResult, actual, Math.floor(exact + 1e-5));
    }
  });
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

const normalizers = {
  none: undefined,
  "100 - score": (score: number) => 100 - score,
  "score % 101": (score: number) => score % 101,
};

/** Stage 8: each step adds a plugin. Names are prefixes of each other, and scores are often 0. */
export function totalSequences(t: Context, plan: SequencePlan): Promise<void> {
  const infos = ["10", "9", "n10", "n1"].map(
    (name) => new IncrementalNodeInfo({ metadata: { name } }),
  );
  const web = pod("web");

  return sequences(t, plan, (run) => {
    const nodes = infos.slice(run.random.int(0, 3));
    const names = nodes.map(({ name }) => name);
    run.noteValue("nodes", names);

    const state = new MapCycleState();
    const skipped = new Set<string>();
    const normalized: string[] = [];
    const unused = ["Node", "NodeAffinity", "NodeName", "Fit", "Fit2", "Affinity"];
    const plugins: { plugin: ScorePlugin; weight: number; raw: number[]; final: number[] }[] = [];

    while (run.next()) {
      const [name = ""] = unused.splice(run.random.int(0, unused.length - 1), 1);
      const how = run.pick("none", "100 - score", "score % 101");
      const normalize = normalizers[how];
      const highest = run.pick(0, 1, 100, how === "score % 101" ? 5_000 : 100);
      const raw = nodes.map(() =>
        run.chance(0.06) ? run.pick(-1, 101) : run.pick(0, highest, run.random.int(0, highest)),
      );
      const weight = run.pick(1, 2, 3, 10_000);
      if (run.chance(0.25)) skipped.add(name);

      run.noteValue("plugin", {
        name,
        weight,
        scores: raw,
        normalizeScore: normalize && how,
        skipped: skipped.has(name) || undefined,
      });

      const normalizeScore = (_state: unknown, _pod: unknown, scores: readonly NodeScore[]) => {
        normalized.push(
          `${name}: ${scores
            .map((one) => one.name)
            .sort()
            .join(", ")}`,
        );
        for (const one of scores) one.score = normalize!(one.score);
        return undefined;
      };
      const plugin: ScorePlugin = {
        name,
        score: (_state, _pod, info) => raw[names.indexOf(info.name)]!,
        ...(normalize && { normalizeScore }),
      };
      plugins.push({ plugin, weight, raw, final: normalize ? raw.map(normalize) : raw });
    }

    state.skipScorePlugins = skipped;
    const call = () =>
      t.student.run_score.runScorePlugins(
        plugins.map(({ plugin, weight }) => ({ plugin, weight })),
        state,
        web,
        [...nodes],
      );
    const active = plugins.filter(({ plugin }) => !skipped.has(plugin.name));
    if (active.some(({ final }) => final.some((score) => score < 0 || score > 100))) {
      if (thrownBy(call) === "no exception") run.fail(rules.range);
      return;
    }

    const results = call();
    run.check(
      rules.order,
      "runScorePlugins()",
      results.map(({ name }) => name),
      names,
    );
    run.check(
      rules.once,
      { en: "the calls of normalizeScore", zh: "对 normalizeScore 的调用" },
      normalized.sort(),
      active
        .filter(({ plugin }) => plugin.normalizeScore)
        .map(({ plugin }) => `${plugin.name}: ${names.toSorted().join(", ")}`)
        .sort(),
    );

    for (const [i, { name, rawScores, scores, totalScore }] of results.entries()) {
      const what = { en: `the result for the node "${name}"`, zh: `节点 "${name}" 的结果` };
      const shown = (list: readonly NodeScore[]) => list.map((one) => `${one.name}: ${one.score}`);
      run.check(
        rules.raw,
        what,
        shown(rawScores),
        active.map(({ plugin, raw }) => `${plugin.name}: ${raw[i]}`),
      );
      const expected = active.map(({ plugin, weight, final }) => ({
        name: plugin.name,
        score: weight * final[i]!,
      }));
      run.check(
        rules.weighted,
        what,
        { scores: shown(scores), totalScore },
        { scores: shown(expected), totalScore: sum(expected.map(({ score }) => score)) },
      );
    }
  });
}
