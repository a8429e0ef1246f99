import { readdirSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { Converter } from "opencc-js/cn2t";
import { describe, expect, it } from "vitest";
import { locales, type Locale } from "@/lib/i18n/locales";
import { Searcher } from "@/lib/search/searcher";
import { projectPath } from "../files/root";
import { builtFile } from "../files/built-files";
import { labsOf, readyLessons } from "../course/course";
import { builtInLabs, builtInLessons } from "../schema/built-in";
import { openBuilt } from "../store/built";
import { removeTermNote } from "./explanations";

const readJson = (...file: string[]) => JSON.parse(readFileSync(projectPath(...file), "utf8"));

const lessons = readyLessons(await openBuilt().course("en"));
/** The pages that an instructor has added to this checkout. */
const addedPages = [
  ...lessons.filter(({ id }) => !builtInLessons.has(id)).map(({ id }) => `/learn/${id}`),
  ...labsOf(lessons)
    .filter(({ id }) => !builtInLabs.has(id))
    .map(({ id }) => `/labs/${id}`),
];

/** Opens the index that the build has published. */
function open(locale: Locale) {
  const folder: string = readJson(builtFile.search)[locale];
  const index = Object.fromEntries(
    readdirSync(projectPath("public", folder)).map((name) => [
      name,
      readJson("public", folder, name),
    ]),
  );
  const searcher = new Searcher(index["index.json"], index["spellings.json"]);
  return {
    index,
    paths: (query: string) =>
      searcher
        .search(query)
        .map(({ path }) => path.slice(3))
        .filter((path) => !addedPages.includes(path.replace(/#.*/, ""))),
  };
}
const site = { en: open("en"), zh: open("zh") };

/** A learner's question and the section that answers it. The first half is asked on the English site. */
const queries = readFileSync(new URL("queries.tsv", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split("\t"));
const half = queries.length / 2;

describe.each([
  ["en", queries.slice(0, half)],
  ["zh", queries.slice(half)],
] as const)("the index in %s", (locale, asked) => {
  const { index, paths } = site[locale];

  it("has the answer among the first three results for 90% of learners' questions", () => {
    const missed = asked.flatMap(([query = "", answer]) => {
      const first = paths(query).slice(0, 3);
      return first.includes(`/learn/${answer}`) ? [] : [`${query}: ${first.join(" ")}`];
    });
    expect(missed.slice(asked.length / 10), missed.join("\n")).toEqual([]);
  });

  it.runIf(addedPages.length === 0)(
    "leaves 100 kB of the first query's 400 for the code and the snippets",
    () => {
      expect(gzipSync(JSON.stringify(index["index.json"])).length).toBeLessThan(300_000);
    },
  );

  it("has each glossary term's explanation among the first three, by its name in either language", async () => {
    const glossaries = await Promise.all(locales.map((each) => openBuilt().glossary(each)));
    const missed = (await openBuilt().glossary(locale)).flatMap(({ id, explainedIn }) =>
      glossaries
        .flat()
        .filter((entry) => entry.id === id && explainedIn)
        .flatMap(({ term }) => [term, removeTermNote(term)])
        .filter((name) => !paths(name).slice(0, 3).includes(explainedIn!.path.slice(3))),
    );
    expect(missed).toEqual([]);
  });

  it("has an explanation for every glossary term, without which the glossary omits it", async () => {
    const glossary = await openBuilt().glossary(locale);
    expect(glossary.filter(({ explainedIn }) => !explainedIn).map(({ id }) => id)).toEqual([]);
  });

  it("has no text from the hints", () => {
    const hints = readFileSync(`labs/workqueue/hints/${locale}.mdx`, "utf8");
    const sentences = hints.split("\n").filter((line) => /^[^#`*]{40,}$/.test(line));
    const all = JSON.stringify(index);
    expect(sentences).not.toEqual([]);
    expect(sentences.filter((line) => /[.。？?]$/.test(line) && all.includes(line))).toEqual([]);
  });
});

it.each(["python", "go", "typescript"])("finds the primer for %s", (query) => {
  for (const { paths } of Object.values(site))
    expect(paths(query).slice(0, 3).join()).toContain("/learn/typescript");
});

it.each([
  ["break it", "/course#challenges"],
  ["write the test", "/course#challenges"],
  ["找 bug", "/course#challenges"],
  ["practice exam", "/practice-exam"],
  ["模拟考试", "/practice-exam"],
  ["open problem", "/labs/gpus#stage-day"],
  ["GPU 开放题", "/labs/gpus#stage-day"],
])("lists the challenge first for %s, in both languages", (query, path) => {
  for (const { paths } of Object.values(site)) expect(paths(query)[0]).toBe(path);
});

it.each([
  ["OpenAI", "locked-out"],
  ["Reddit", "down-after-upgrade"],
  ["Zalando", "everything-fails-at-once"],
  ["Grafana Labs", "writes-fail-after-onboarding"],
])("lists the outage of %s first", (company, id) => {
  for (const { paths } of Object.values(site)) expect(paths(company)[0]).toBe(`/missions/${id}`);
});

it.each([
  ["pod", "kubectl-basics#pod"],
  ["什么是 Pod", "kubectl-basics#pod"],
  ["what is a deployment", "kubectl-basics#pod"],
  ["Service 是什么", "kubectl-basics#service"],
  ["命名空间", "kubectl-basics#files"],
  ["what is etcd", "etcd"],
  ["什么是控制器", "why-kubernetes#controller"],
  ["informer", "informer#parts"],
  ["kubelet", "kubectl-apply#kubelet"],
])("lists the explanation first for a beginner's query, %s", (query, section) => {
  for (const { paths } of Object.values(site)) expect(paths(query)[0]).toBe(`/learn/${section}`);
});

it("finds StatefulSets for the words that people use for their purpose", () => {
  expect(site.zh.paths("有状态应用")[0]).toContain("/learn/statefulsets");
  expect(site.en.paths("stateful application")[0]).toContain("/learn/statefulsets");
});

it.each(["调和", "存在", "在线", "还原", "目的", "就绪", "亲和"])(
  "searches %s as a word, although a stop word is part of it",
  (word) => {
    const { index } = site.zh;
    const hits = new Searcher(index["index.json"]).search(word).slice(0, 3);
    expect(hits.map(({ terms }) => terms)).toEqual([[word], [word], [word]]);
  },
);

it.each([
  ["zh", "节点挂了怎么办", "节点宕机"],
  ["zh", "Pod 起不来", "Pod 无法启动"],
  ["zh", "污点和容忍是什么", "污点 容忍"],
  ["en", "rollout hangs", "rollout stuck"],
] as const)("finds in %s for %s what it finds for %s", (locale, typed, formal) => {
  expect(site[locale].paths(formal)).not.toEqual([]);
  expect(site[locale].paths(typed)).toEqual(site[locale].paths(formal));
});

it("finds a term's counterpart in the other language", () => {
  expect(site.en.paths("污点").slice(0, 3)).toContain("/learn/scheduler#node");
  expect(site.zh.paths("rollback").slice(0, 3)).toContain("/learn/helm#history");
});

it.each([
  ["節點", "节点"],
  ["選舉", "选举"],
  ["調度器", "调度器"],
  ["為什麼節點不縮容", "为什么节点不缩容"],
  ["爲什麽線性一致讀", "为什么线性一致读"],
  ["綫性一致讀", "线性一致读"],
  ["用户令牌過期", "用户令牌过期"],
  ["節点親和性", "节点亲和性"],
  ["叢集的網路", "集群的网络"],
  ["記憶體不足", "内存不足"],
  ["记忆体不足", "内存不足"],
  ["工作佇列", "工作队列"],
  ["持久化儲存", "持久化存储"],
  ["Ｐｏｄ　驅逐", "Pod 驱逐"],
  ["ｃｏｎｎｅｃｔｉｏｎ　ｒｅｆｕｓｅｄ", "connection refused"],
  ["Crash\u200bLoop\u00adBackOff", "CrashLoopBackOff"],
  ["\u2f47志", "日志"],
])("finds for %s what it finds for %s", (typed, usual) => {
  expect(site.zh.paths(usual)).not.toEqual([]);
  expect(site.zh.paths(typed)).toEqual(site.zh.paths(usual));
});

it("finds a term's English counterpart from traditional characters", () => {
  expect(site.en.paths("汙點").slice(0, 3)).toContain("/learn/scheduler#node");
});

it.each(["tw", "twp", "hk"] as const)("answers nine in ten questions in the script %s", (to) => {
  const convert = Converter({ from: "cn", to });
  const missed = queries.slice(half).flatMap(([query = "", answer]) => {
    const first = site.zh.paths(convert(query)).slice(0, 3);
    return first.includes(`/learn/${answer}`) ? [] : [convert(query)];
  });
  expect(missed.slice(3), missed.join("\n")).toEqual([]);
});

it("adds less than 10 kB for other spellings", () => {
  expect(gzipSync(JSON.stringify(site.zh.index["spellings.json"])).length).toBeLessThan(10_000);
});

it("lists a lab's first stage first for the lab's title", () => {
  expect(site.en.paths("Build the work queue")[0]).toBe("/labs/workqueue#stage-two-sets");
});

const symptoms = [
  ["en", "namespace stuck terminating", "namespace-terminating"],
  ["en", "drain hangs and pods stay on the node", "drain-never-ends"],
  ["en", "service refuses connections but pods are running", "connection-refused"],
  ["en", "changed configmap but pods use the old value", "setting-has-no-effect"],
  ["en", "deleted pods keep coming back", "pods-come-back"],
  ["en", "deployment has no pods", "deployment-without-pods"],
  ["en", "hpa does not scale down", "never-scales-down"],
  ["en", "only one pod gets traffic", "one-pod-does-all"],
  ["zh", "命名空间删不掉", "namespace-terminating"],
  ["zh", "Service 连接被拒绝", "connection-refused"],
  ["zh", "改了 ConfigMap 不生效", "setting-has-no-effect"],
  ["zh", "Pod 删了又回来", "pods-come-back"],
  ["zh", "发布一直卡住不结束", "rollout-never-finishes"],
  ["zh", "负载很高却不扩容", "overloaded-pods"],
] as const;

it("has a mission among the first three results for most descriptions of its symptom", () => {
  const missed = symptoms.filter(
    ([locale, query, id]) => !site[locale].paths(query).slice(0, 3).includes(`/missions/${id}`),
  );
  expect(missed.slice(symptoms.length / 5), missed.join("\n")).toEqual([]);
});

it("finds lab stages, missions and glossary terms", () => {
  expect(site.en.paths("replicasForRatio")).toContain("/labs/hpa#stage-ratio");
  expect(
    site.en.paths("drain").some((path) => path.endsWith("drain") && !path.includes("stage")),
  ).toBe(true);
  expect(site.zh.paths("令牌桶")).toContain("/glossary#token-bucket");
});

it.each(["", "  ", "(*[\\", "__proto__ constructor", "的", "x".repeat(100_000)])(
  "answers odd input %#",
  (query) => expect(site.zh.paths(query).length).toBeLessThanOrEqual(10),
);
