import type { ExtenderArgs, ExtenderConfig, FrameworkPlugin, HttpResponse } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { ExtenderScene, namesOf, schedule } from "./extender-scene";
import { nodes, pod } from "./scene";
import { says } from "./statuses";
import type { Builder, Context } from "./student";

export const json = (body: unknown, status = 200): HttpResponse => ({
  status,
  headers: {},
  body: JSON.stringify(body),
});
export const scores = (byNode: Readonly<Record<string, number>>) =>
  json(Object.entries(byNode).map(([Host, Score]) => ({ Host, Score })));
export const pluginGives = (byNode: Readonly<Record<string, number>>): FrameworkPlugin => ({
  name: "Plugin",
  score: (_state, _pod, { name }) => byNode[name] ?? 0,
});

/** Extenders that are called without a network. `sent` lists their requests. */
export function direct(t: Context) {
  const scene = new ExtenderScene(t, [], () => []);
  const sent: string[] = [];
  const extender = (
    name: string,
    config: Partial<ExtenderConfig>,
    respond: (verb: string, names: readonly string[]) => HttpResponse | Promise<HttpResponse>,
  ) =>
    new t.student.extender.HTTPExtender(
      { urlPrefix: `http://${name}`, nodeCacheCapable: true, ...config },
      async ({ url, body }) => {
        const verb = url.split("/").at(-1) ?? "";
        const names = namesOf(JSON.parse(body ?? "{}") as ExtenderArgs);
        sent.push(`${name}/${verb}: ${names.join(" ")}`);
        return respond(verb, names);
      },
    );
  const place = async (extenders: ReturnType<typeof extender>[], plugin?: FrameworkPlugin) =>
    (await schedule(scene, t, extenders, ["n1", "n2", "n3"], plugin)).host;
  return { scene, sent, extender, place };
}

const bothVerbs = { filterVerb: "filter", prioritizeVerb: "prioritize" };

/** Which extenders are called, and what their responses lead to. */
export function extenderCallTests(lab: Builder): void {
  lab.test(
    "extender.response",
    {
      en: "Only the nodes in the response pass, and only status 200 is a success",
      zh: "只有响应里列出的节点才通过，只有状态码 200 才算成功",
    },
    async (t) => {
      const { scene, extender } = direct(t);
      const filter = (response: HttpResponse) =>
        scene.outcome("filter", async () => {
          const { feasible, failed } = await extender("e", bothVerbs, () => response).filter(
            pod("p"),
            frozen(nodes("n1", "n10", "n2")),
          );
          return `pass: ${feasible.map(({ name }) => name).join(" ")}; refused: ${[...failed].map(([name, { code }]) => `${name} ${code}`).join(", ")}`;
        });
      t.expect(
        await filter(
          json({ NodeNames: ["n10"], FailedAndUnresolvableNodes: { n2: "never" }, Error: "" }),
        ),
        {
          en: 'The response accepts n10, lists n2 only in FailedAndUnresolvableNodes, and doesn\'t mention n1. Its Error is "", which means no error. Only n10 should pass',
          zh: '响应放行了 n10，n2 只出现在 FailedAndUnresolvableNodes 里，n1 没有提到。Error 为 ""，表示没有错误。只有 n10 应通过',
        },
      ).toBe("pass: n10; refused: n2 UnschedulableAndUnresolvable");
      for (const status of [202, 404]) {
        t.expect(await filter(json({ NodeNames: ["n1"] }, status)), {
          en: `The response has a valid body, but HTTP status ${status}. filter should throw an error that contains that status`,
          zh: `响应体有效，但 HTTP 状态码是 ${status}。filter 应抛出包含该状态码的错误`,
        }).toContain(`${status}`);
      }
    },
  );

  lab.test(
    "extender.verbs",
    {
      en: "Each extender is called with its own verbs, and only for the pods it manages",
      zh: "每个 Extender 只按自己配置的操作调用，而且只针对它管理的 Pod",
    },
    async (t) => {
      const { sent, extender, place } = direct(t);
      const host = await place([
        extender("gpu", { ...bothVerbs, managedResources: ["nvidia.com/gpu"] }, (verb) =>
          verb === "filter" ? json({ NodeNames: [] }) : scores({ n3: 10 }),
        ),
        extender("ranker", { prioritizeVerb: "rank" }, () => scores({ n2: 1 })),
        extender("sieve", { filterVerb: "sift" }, () =>
          json({ NodeNames: ["n2", "n3"], FailedNodes: { n1: "no" } }),
        ),
      ]);
      t.expect(
        { sent, host },
        {
          en: 'The pod requests no GPU, so the extender "gpu" should not be called. "sieve" only filters (verb sift), and rejects n1. "ranker" only scores (verb rank), and prefers n2. The requests sent and the chosen node',
          zh: "Pod 不请求 GPU，不应调用名为 gpu 的 Extender。sieve 只负责过滤（操作名 sift），拒绝 n1；ranker 只负责打分（操作名 rank），偏好 n2。发出的请求和选中的节点",
        },
      ).toEqual({ sent: ["sieve/sift: n1 n2 n3", "ranker/rank: n2 n3"], host: "n2" });
    },
  );

  lab.test(
    "extender.any-call",
    {
      en: "An extender error aborts scheduling only during filtering, and only if the extender isn't ignorable",
      zh: "只有不可忽略的 Extender 过滤失败，才会中止调度",
    },
    async (t) => {
      await t.failEachCall(async (calls) => {
        const { extender, place } = direct(t);
        const policy = (
          name: string,
          config: Partial<ExtenderConfig>,
          refuses: string,
          gives: Record<string, number>,
        ) =>
          extender(name, { ...bothVerbs, ...config }, (verb, names) => {
            if (calls.next(`${name}/${verb}`) !== undefined) throw new Error("connection refused");
            return verb === "filter"
              ? json({ NodeNames: names.filter((one) => one !== refuses) })
              : scores(gives);
          });
        const host = await place(
          [
            policy("first", {}, "n1", { n2: 1 }),
            policy("optional", { ignorable: true }, "", { n3: 3 }),
            policy("last", {}, "", { n2: 1 }),
          ],
          pluginGives({ n1: 100 }),
        );
        const expected =
          {
            "first/filter": "connection refused",
            "last/filter": "connection refused",
            "optional/prioritize": "n2",
          }[calls.failed ?? ""] ?? "n3";
        t.expect(host, {
          en: 'There are three extenders: "first", "optional" and "last". Only "optional" is ignorable. "first" rejects n1. "optional" gives n3 a score of 3, and the other two each give n2 a score of 1. The chosen node, or the error',
          zh: "first、optional、last 三个 Extender 里只有 optional 可以忽略。first 拒绝 n1；optional 给 n3 打 3 分，另外两个各给 n2 打 1 分。选中的节点，或者错误信息",
        }).toContain(expected);
      });
    },
  );

  lab.test(
    "extender.sum",
    {
      en: "The scores of all extenders are added to the plugins' totals",
      zh: "所有 Extender 的分数都加到插件的总分上",
    },
    async (t) => {
      const { extender, place } = direct(t);
      const giving = (byNode: Record<string, number>, config: Partial<ExtenderConfig> = {}) =>
        extender("e", { prioritizeVerb: "prioritize", ...config }, () => scores(byNode));
      for (const [points, expected] of [
        [69, "n2"],
        [71, "n1"],
      ] as const) {
        t.expect(
          await place(
            [giving({ n2: 1 }), giving({ n2: 2 }, { weight: 3 })],
            pluginGives({ n1: points }),
          ),
          {
            en: `The plugin gives n1 a score of ${points}. Two extenders score only n2: one gives it 1 (default weight), and the other gives it 2 (weight 3), for a scaled total of 70. The chosen node`,
            zh: `插件给 n1 打 ${points} 分。两个 Extender 只给 n2 打分：一个打 1 分（默认权重），另一个打 2 分（权重 3），换算后合计 70 分。选中的节点`,
          },
        ).toBe(expected);
      }
      const notN1: FrameworkPlugin = {
        ...pluginGives({ n2: 1 }),
        filter: (_state, _pod, { name }) =>
          name === "n1" ? says("Unschedulable", "full") : undefined,
      };
      t.expect(await place([giving({ n1: 10 })], notN1), {
        en: "The plugin rejected n1. The extender still gives n1 a score of 10, but a rejected node should never be chosen",
        zh: "插件拒绝了 n1。即使 Extender 给 n1 打了 10 分，被拒绝的节点也不应被选中",
      }).toBe("n2");
    },
  );

  lab.test(
    "extender.pre-score",
    {
      en: "The plugins' totals come from PreScore and Score, as without extenders",
      zh: "与没有 Extender 时一样，插件的总分来自 PreScore 和 Score",
    },
    async (t) => {
      const { extender, place } = direct(t);
      const advice = () => [
        extender("e", { prioritizeVerb: "prioritize" }, () => scores({ n2: 1 })),
      ];
      t.expect(
        await place(advice(), { ...pluginGives({ n1: 100 }), preScore: () => says("Skip") }),
        {
          en: "The plugin would give n1 a score of 100, but its PreScore returned Skip. The extender gives n2 a score of 1, so n2 should win",
          zh: "插件本来会给 n1 打 100 分，但它的 PreScore 返回了 Skip。Extender 给 n2 打 1 分，所以应选 n2",
        },
      ).toBe("n2");
      t.expect(
        await place(advice(), {
          ...pluginGives({}),
          preScore: () => says("Error", "the lister is broken"),
        }),
        {
          en: "PreScore returned Error, so schedulePod should throw an error with its reason",
          zh: "PreScore 返回 Error，schedulePod 应抛出包含其原因的错误",
        },
      ).toContain("the lister is broken");
    },
  );

  lab.test(
    "extender.parallel",
    {
      en: "All extenders are asked for scores at the same time",
      zh: "同时向所有 Extender 请求分数",
    },
    async (t) => {
      const { scene, extender, place } = direct(t);
      const slow = (ms: number, byNode: Record<string, number>) =>
        extender("e", { prioritizeVerb: "prioritize" }, async () => {
          await scene.sim.clock.sleep(ms);
          return scores(byNode);
        });
      const host = await place([slow(100, { n1: 2, n2: 3 }), slow(50, { n1: 2, n3: 3 })]);
      t.expect(
        { host, ms: scene.sim.now },
        {
          en: "One extender takes 100 ms to return the scores n1=2 and n2=3. Another takes 50 ms to return n1=2 and n3=3. They should run in parallel, so n1 should win after 100 ms",
          zh: "一个 Extender 用 100 ms 返回分数 n1=2、n2=3；另一个用 50 ms 返回 n1=2、n3=3。两者应并行执行，在 100 ms 时选出 n1",
        },
      ).toEqual({ host: "n1", ms: 100 });
    },
  );
}
