import { toWrite } from "@/lib/content/check/placeholders";
import type { Text } from "@/lib/contract/text";
import { toId } from "@/lib/contract/title-ids";
import { commentsFile } from "../derived-files/comments";
import { titleFromId } from "./title";

const comment = {
  en: "Each key once, in the order in which they came.",
  zh: "每个键只留一个，按出现的先后排列。",
};

const titles = {
  doubles: { en: "doubles a number", zh: "返回两倍" },
  repeats: { en: "drops repeated keys", zh: "去掉重复的键" },
  order: { en: "keeps the order of the keys", zh: "键的顺序不变" },
  otherKeys: { en: "works with other keys", zh: "其他键" },
  crashes: { en: "keeps what it has acknowledged", zh: "已经确认的键不会丢失" },
  otherCrash: { en: "survives a crash after its reply", zh: "回复之后立即崩溃" },
};

const crashTestId = {
  en: `durable.${toId(titles.crashes.en, 60)}`,
  zh: `durable.${toId(titles.crashes.zh, 60)}`,
};

/** A Vitest file has one language. A Chinese course gets these texts in place of the English ones. */
export const labTestTexts: readonly Text[] = [...Object.values(titles), crashTestId];

const starterWith = (text: string) => `/** ${text} */
export function unique(keys: readonly string[]): string[] {
  throw new Error("not written yet: unique");
}
`;

const smallStarter = `export function double(n: number): number {
  throw new Error("not written yet: double");
}
`;

export const sampleStarter = starterWith(comment.en);

/** As long as a starter is the sample, in either language, `npm run generate -- <lab>` may replace it. */
export const isSampleStarter = (source: string): boolean =>
  source === smallStarter || Object.values(comment).some((text) => source === starterWith(text));

/** The least that makes a lab: a task, a starter, a solution and a test. */
export function labFiles(lab: string): Record<string, string> {
  const title = `# ${titleFromId(lab)}`;
  return {
    "README.md": `${title}\n\nWrite \`double(n)\` in \`${lab}.ts\`. It returns twice \`n\`.\n`,
    "README.zh.md": `${title}\n\n在 \`${lab}.ts\` 里实现 \`double(n)\`，返回 \`n\` 的两倍。\n`,
    [`starter/${lab}.ts`]: smallStarter,
    [`solution/${lab}.ts`]: smallStarter.replace(/throw.*/, "return 2 * n;"),
    [`${lab}.test.ts`]: `import { expect, it } from "vitest";
import { double } from "./${lab}";

it("${titles.doubles.en}", () => {
  expect(double(3)).toBe(6);
  expect(double(-5)).toBe(-10);
});
`,
  };
}

/** A complete small lab in two stages: a plain function, and a store that crashes. */
export function exampleLabFiles(lab: string): Record<string, string> {
  // Without hyphens, this name cannot be that of the second stage's module.
  const name = lab.replaceAll("-", "_");
  return {
    ...readmes(lab, name),
    ...functionStage(name),
    ...crashStage,
    "comments.zh.yaml": commentsFile([comment]),
  };
}

const readmes = (lab: string, name: string): Record<string, string> => ({
  "README.md": `# ${toWrite.en} ${lab}

${toWrite.en} What the student builds, and what it is good for.

## Stage 1: The basics

Write \`unique(keys)\` in \`${name}.ts\`. It returns each key once, in the order of first appearance.

## Stage 2: A durable store

The store in \`durable-store.ts\` receives a key, and acknowledges it by sending it back. It must keep every key that it has acknowledged. A crash can come at any moment, and loses whatever was written after the last \`disk.sync()\`.
`,
  "README.zh.md": `# ${toWrite.zh}${lab}

${toWrite.zh}学生要实现什么，有什么用。

## 阶段 1：基础

在 \`${name}.ts\` 里实现 \`unique(keys)\`：每个键只返回一次，按首次出现的先后排列。

## 阶段 2：持久存储

\`durable-store.ts\` 里的存储服务收到一个键后，把它原样发回，表示确认。已经确认的键不能丢失。崩溃随时可能发生，最后一次 \`disk.sync()\` 之后写入的内容都会丢失。
`,
});

const functionStage = (name: string): Record<string, string> => ({
  [`starter/${name}.ts`]: sampleStarter,
  [`solution/${name}.ts`]: `/** ${comment.en} */
export function unique(keys: readonly string[]): string[] {
  return [...new Set(keys)];
}
`,
  "1-basics.test.ts": `import { expect, it } from "vitest";
import { unique } from "./${name}";

it("${titles.repeats.en}", () => {
  expect(unique(["a", "a"])).toEqual(["a"]);
});

it("${titles.order.en}", () => {
  expect(unique(["b", "a", "b"])).toEqual(["b", "a"]);
});
`,
  "1-basics.hidden.test.ts": `import { expect, it } from "vitest";
import { unique } from "./${name}";

it("${titles.otherKeys.en}", () => {
  expect(unique(["z", "y", "z", "x"])).toEqual(["z", "y", "x"]);
});
`,
});

const store = `import type { Capabilities } from "@reconcile/api";

export function createStore({ disk, net }: Capabilities) {
  return {
    onMessage(from: string, key: string) {
      disk.write(key, true);
      disk.sync();
      net.send(from, key);
    },
    has: (key: string) => disk.read(key) === true,
  };
}
`;

const storeImports = `import { simulate } from "@reconcile/vitest";
import { expect, it } from "vitest";
import { createStore } from "./durable-store";`;

const crashStage: Readonly<Record<string, string>> = {
  "starter/durable-store.ts": store.replace(/.*sync.*\n/, ""),
  "solution/durable-store.ts": store,
  "2-durable.test.ts": `${storeImports}

const plan = {
  count: 30,
  processes: ["store"],
  faults: { kinds: ["crash", "crash-after-send"], count: 3, horizon: 500 },
  until: 1000,
} as const;

it("${titles.crashes.en}", () =>
  simulate((t) =>
    t.schedules(plan, async (schedule, sim) => {
      const store = sim.spawn("store", (cap) => createStore(cap));
      const client = sim.client("client");
      for (let n = 0; n < 12; n++) sim.at(50 * n, () => client.send("store", "k" + n));

      sim.inject(schedule.faults);
      await sim.run({ until: schedule.until });

      const acknowledged = client.take().map(({ message }) => message as string);
      expect(acknowledged).not.toEqual([]);
      for (const key of acknowledged) expect(store.component?.has(key), key).toBe(true);
    }),
  ));
`,
  "2-durable.hidden.test.ts": `${storeImports}

it("${titles.otherCrash.en}", () =>
  simulate(async (t) => {
    const sim = t.sim();
    const store = sim.spawn("store", (cap) => createStore(cap));
    sim.client("client").send("store", "apple");

    sim.inject([{ kind: "crash", process: "store", at: 0, for: 500, afterSends: 1 }]);
    await sim.advance(1000);

    expect(store.component?.has("apple")).toBe(true);
    expect(store.component?.has("pear")).toBe(false);
  }));
`,
  "mutants.yaml": `replies-first:
  killed-by: ${crashTestId.en}
  mistake:
    en: Replies before it syncs, so a crash can lose an acknowledged key.
    zh: 还没落盘就回复，崩溃后已经确认的键可能丢失。
  changes:
    - file: durable-store.ts
      from: disk.sync();
      to: ""
    - file: durable-store.ts
      from: net.send(from, key);
      to: net.send(from, key); disk.sync();
`,
};
