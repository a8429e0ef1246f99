import type { NodeInfo, NodePluginScores, ScorePlugin } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { MapCycleState } from "../framework/cycle_state";
import { IncrementalNodeInfo } from "../framework/node_info";
import { node, pod } from "@/labs/world/manifests";
import { Fixed } from "../starter/fixed";
import { Scene, thrownBy } from "./scene";
import type { Builder, Context } from "./student";

/** A plugin that gives the scores it is told to. */
function scripted(
  name: string,
  scores: Readonly<Record<string, number>>,
  normalize?: ScorePlugin["normalizeScore"],
): ScorePlugin {
  const plugin = {
    name,
    points: scores,
    score(_state: unknown, _pod: unknown, info: NodeInfo): number {
      return this.points[info.name] ?? 0;
    },
  };
  return { ...plugin, ...(normalize === undefined ? {} : { normalizeScore: normalize }) };
}

const infos = (...names: string[]): NodeInfo[] =>
  names.map((name) => new IncrementalNodeInfo(node(name)));

function run(
  t: Context,
  plugins: { plugin: ScorePlugin; weight: number }[],
  nodes: NodeInfo[],
  state = new MapCycleState(),
): NodePluginScores[] {
  const scene = new Scene(
    t,
    nodes.map((info) => info.node),
  );
  const result = t.student.run_score.runScorePlugins(
    frozen(plugins),
    state,
    frozen(pod("web")),
    frozen(nodes),
  );
  scene.show({
    pod: "web",
    filters: [],
    scores: plugins.map(({ plugin, weight }) => ({ plugin: plugin.name, weight })),
    rows: result.map(({ name, rawScores, scores, totalScore }) => ({
      node: name,
      facts: [],
      verdicts: [],
      total: totalScore,
      scores: scores.map(({ name: plugin, score }, i) => ({
        plugin,
        raw: rawScores[i]?.score ?? 0,
        normalized: score / (plugins.find((one) => one.plugin.name === plugin)?.weight ?? 1),
        weighted: score,
      })),
    })),
  });
  return result;
}

export function weightTests(lab: Builder): void {
  lab.test(
    "score.total",
    { en: "A node's total is the sum of its weighted scores", zh: "节点的总分是各项加权分数之和" },
    (t) => {
      const result = run(
        t,
        [
          { plugin: scripted("Emptiness", { a: 60, b: 90 }), weight: 1 },
          { plugin: scripted("Taste", { a: 50, b: 30 }), weight: 3 },
        ],
        infos("b", "a"),
      );
      t.expect(
        result.map(({ name, totalScore }) => `${name}: ${totalScore}`),
        {
          en: "The plugin Emptiness (weight 1) gives the scores a=60 and b=90. The plugin Taste (weight 3) gives a=50 and b=30. The totals should be in the order of the input: b, then a",
          zh: "插件 Emptiness（权重 1）给出的分数是 a=60、b=90；Taste（权重 3）给出 a=50、b=30。总分应按输入的顺序排列，先 b 后 a",
        },
      ).toEqual(["b: 180", "a: 210"]);
      t.expect(result[1]?.scores, {
        en: 'The scores field of node "a" should hold each plugin\'s score times its weight',
        zh: "节点 a 的 scores 应是每个插件的分数乘以权重",
      }).toEqual([
        { name: "Emptiness", score: 60 },
        { name: "Taste", score: 150 },
      ]);
      t.expect(result[1]?.rawScores, {
        en: 'The rawScores field of node "a" should hold each plugin\'s unweighted score',
        zh: "节点 a 的 rawScores 应是每个插件未加权的分数",
      }).toEqual([
        { name: "Emptiness", score: 60 },
        { name: "Taste", score: 50 },
      ]);

      const state = new MapCycleState();
      const calls: unknown[] = [];
      const zero: ScorePlugin = {
        name: "Zero",
        score(given, one, info) {
          calls.push({ sameState: given === state, pod: one.metadata?.name, node: info.name });
          return 0;
        },
      };
      const [only] = run(t, [{ plugin: zero, weight: 2 }], infos("a"), state);
      t.expect(calls[0], {
        en: 'A plugin\'s score should get the state that runScorePlugins got, the pod "web" and the node "a"',
        zh: "插件的 score 应收到传给 runScorePlugins 的那个 state、Pod web 和节点 a",
      }).toEqual({ sameState: true, pod: "web", node: "a" });
      t.expect(
        { rawScores: only?.rawScores, scores: only?.scores },
        {
          en: "The plugin Zero gives the node 0, which should be listed like any other score",
          zh: "插件 Zero 给节点打了 0 分，它和其他分数一样也要列出",
        },
      ).toEqual({ rawScores: [{ name: "Zero", score: 0 }], scores: [{ name: "Zero", score: 0 }] });
    },
  );

  lab.test(
    "score.skipped",
    { en: "A plugin in skipScorePlugins is left out", zh: "返回 Skip 的插件不参与打分" },
    (t) => {
      const state = new MapCycleState();
      state.skipScorePlugins = new Set(["Taste"]);
      const silent: ScorePlugin = {
        name: "Taste",
        score: () => {
          throw new Error("Taste was asked although its PreScore had said Skip");
        },
      };
      const result = run(
        t,
        [
          { plugin: scripted("Emptiness", { a: 60 }), weight: 1 },
          { plugin: silent, weight: 3 },
        ],
        infos("a"),
        state,
      );
      t.expect(result[0]?.scores, {
        en: "The plugin Taste is in state.skipScorePlugins, so it should not appear in node a's scores",
        zh: "插件 Taste 在 state.skipScorePlugins 里，不应出现在节点 a 的 scores 中",
      }).toEqual([{ name: "Emptiness", score: 60 }]);
      t.expect(result[0]?.rawScores, {
        en: "The plugin Taste is in state.skipScorePlugins, so it should not appear in node a's rawScores",
        zh: "插件 Taste 在 state.skipScorePlugins 里，不应出现在节点 a 的 rawScores 中",
      }).toEqual([{ name: "Emptiness", score: 60 }]);
      const skipped = { plugin: silent, weight: 3 };
      t.expect(
        run(
          t,
          [skipped, { plugin: scripted("Emptiness", { a: 60 }), weight: 2 }],
          infos("a"),
          state,
        )[0]?.totalScore,
        {
          en: "A skipped plugin is followed by one that scores 60 with weight 2, which should still run. Node a's total",
          zh: "被跳过的插件排在前面，后一个插件给 60 分，权重为 2。a 的总分",
        },
      ).toBe(120);
      t.expect(
        run(t, [skipped], infos("a"), state).map(
          ({ name, totalScore }) => `${name}: ${totalScore}`,
        ),
        {
          en: "The only plugin is skipped. Every node should still be returned, with a total of 0",
          zh: "唯一的插件被跳过时，仍应返回每个节点，总分为 0",
        },
      ).toEqual(["a: 0"]);
    },
  );
}

export function totalTests(lab: Builder): void {
  lab.test(
    "score.normalizes-first",
    {
      en: "Scores are normalized for all nodes at once, before they are weighted",
      zh: "先把所有节点的分数一起归一化，再乘权重",
    },
    (t) => {
      let asked: string[] = [];
      const halves: ScorePlugin["normalizeScore"] = (_state, _pod, scores) => {
        asked = scores.map(({ name, score }) => `${name}: ${score}`);
        for (const one of scores) one.score = one.score / 8;
        return undefined;
      };
      const result = run(
        t,
        [{ plugin: scripted("Rooms", { a: 800, b: 400, c: 0 }, halves), weight: 2 }],
        infos("a", "b", "c"),
      );
      t.expect(asked, {
        en: "normalizeScore should be called once, with the unweighted scores of all nodes",
        zh: "normalizeScore 应只调用一次，参数是所有节点未加权的分数",
      }).toEqual(["a: 800", "b: 400", "c: 0"]);
      t.expect(
        result.map(({ totalScore }) => totalScore),
        {
          en: "The scores 800, 400 and 0 should be normalized to 100, 50 and 0, and then multiplied by the weight, 2",
          zh: "800、400、0 应先归一化为 100、50、0，再乘以权重 2",
        },
      ).toEqual([200, 100, 0]);
      t.expect(result[0]?.rawScores, {
        en: "rawScores should hold the value that score() returned, before normalizing",
        zh: "rawScores 应保留 score() 的返回值，不受归一化影响",
      }).toEqual([{ name: "Rooms", score: 800 }]);
    },
  );

  lab.test(
    "score.each-plugin",
    {
      en: "Each plugin gets the state and the pod, and normalizes only its own scores, once",
      zh: "每个插件都拿到 state 和 Pod，并且只对自己的分数归一化一次",
    },
    (t) => {
      const state = new MapCycleState();
      state.write("divisor", new Fixed(2));
      const halving = (name: string, raw: number): ScorePlugin => ({
        name,
        score: (cycle, one) =>
          cycle.read("divisor") !== undefined && one.metadata?.name === "web" ? raw : 0,
        normalizeScore(cycle, given, scores) {
          t.expect(given?.metadata?.name, {
            en: "normalizeScore should get the pod as its second argument. The name of the pod that it got",
            zh: "normalizeScore 的第二个参数应是 Pod。它收到的 Pod 的名字",
          }).toBe("web");
          const divisor = cycle.read<Fixed<number>>("divisor")?.value ?? 1;
          for (const one of scores) one.score /= divisor;
          return { code: "Success", reasons: [this.name] };
        },
      });
      const plugins = [halving("First", 80), scripted("Plain", { b: 7 }), halving("Last", 20)];
      const result = run(
        t,
        plugins.map((plugin) => ({ plugin, weight: 1 })),
        infos("a", "b"),
        state,
      );
      t.expect(
        result.map(
          ({ name, scores }) => `${name}: ${scores.map(({ score }) => score).join(" + ")}`,
        ),
        {
          en: "The plugin First gives every node 80, and the plugin Last gives every node 20. In normalizeScore, both halve their scores using a value in the state, and return Success. The plugin Plain gives a=0 and b=7. The scores of each node",
          zh: "插件 First 给每个节点打 80 分，Last 打 20 分；两者的 normalizeScore 都按 state 里的值把分数减半，并返回 Success。插件 Plain 给出 a=0、b=7。各节点的分数",
        },
      ).toEqual(["a: 40 + 0 + 10", "b: 40 + 7 + 10"]);
    },
  );

  lab.test(
    "score.normalize-fails",
    { en: "If normalizeScore fails, an error is thrown", zh: "normalizeScore 失败时抛出异常" },
    (t) => {
      for (const code of ["Error", "Unschedulable"] as const) {
        const plugin = scripted("Broken", { a: 60 }, () => ({
          code,
          reasons: ["the lister is broken", "try later"],
        }));
        const message = thrownBy(() => run(t, [{ plugin, weight: 1 }], infos("a")));
        t.expect(message.includes("the lister is broken") && message.includes("try later"), {
          en: `normalizeScore returned ${code} with two reasons. runScorePlugins should throw an error that contains both, but the result was: ${message}`,
          zh: `normalizeScore 返回了带两个原因的 ${code} 状态。runScorePlugins 应抛出包含这两个原因的异常，实际结果是：${message}`,
        }).toBe(true);
      }
    },
  );

  lab.test(
    "score.out-of-range",
    {
      en: "A score outside 0 to 100 after normalizing is an error",
      zh: "归一化之后不在 0 到 100 之间的分数是错误",
    },
    (t) => {
      const verdict = (score: number) => {
        try {
          run(t, [{ plugin: scripted("Greedy", { a: score }), weight: 1 }], infos("a"));
          return "accepted";
        } catch {
          return "refused";
        }
      };
      t.expect(
        [0, 100, 101, -1].map((score) => `${score}: ${verdict(score)}`),
        {
          en: "runScorePlugins should throw for a score outside 0 to 100, because a plugin that gave 1000 would outweigh all the others. Results by score",
          zh: "分数不在 0 到 100 之间时，runScorePlugins 应抛出异常，否则一个给 1000 分的插件就能压倒其他所有插件。各个分数的结果",
        },
      ).toEqual(["0: accepted", "100: accepted", "101: refused", "-1: refused"]);
      const doubling = scripted("Greedy", { a: 10, b: 60 }, (_state, _pod, scores) => {
        for (const one of scores) one.score *= 2;
        return undefined;
      });
      t.expect(
        thrownBy(() => run(t, [{ plugin: doubling, weight: 1 }], infos("a", "b"))) !==
          "no exception",
        {
          en: "normalizeScore turned a score of 60 into 120. runScorePlugins should check the range after normalizing, and throw",
          zh: "normalizeScore 把 60 分变成了 120 分。runScorePlugins 应在归一化之后检查范围，并抛出异常",
        },
      ).toBe(true);
    },
  );
}
