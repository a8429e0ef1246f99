import { runInThisContext } from "node:vm";
import React from "react";
import * as jsxRuntime from "react/jsx-runtime";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createPlaceholder } from "@/lib/contract/text-bundle";
import { formatIssue } from "../issues/issue";
import { readOwnLesson } from "../testing/own-lesson";

const files = {
  "show.jsx": `export const modes = { fast: { name: "fast" } };
export const Show = ({ value, format = String, children }) => <i>{format(value)}{children}</i>;
export const Same = ({ a, b = modes.fast }) => <i>{String(a === b)}</i>;`,
  "grades.json": JSON.stringify([
    { name: "SECRET", score: 4 },
    { name: "B", score: 6 },
  ]),
  "stats.ts":
    'import grades from "./grades.json";\nexport const sum = grades.reduce((all, one) => all + one.score, 0);',
  "tools.tsx": `const now = () => Date.now();
export const yearsSince = (year: number) => new Date(now()).getUTCFullYear() - year;
export const pick = (items: string[]) => items[Math.floor(Math.random() * items.length)];
export const count = (items: unknown[]) => items.length;
export const title = "A";`,
  "_answers.mdx": "SECRET",
  "_task.mdx": `import { Show } from "./show";

{props.isSolved && <p>SECRET</p>}

<Show value={props.n} format={(n) => n * props.factor} />`,
  "answer.svg":
    '<svg xmlns="http://www.w3.org/2000/svg" width="4" height="2"><!-- SECRET --></svg>',
};

const start = `---
title: Clocks
isSolved: false
chart: { unit: ms }
notes: SECRET
---

import { Same, Show, modes } from "./show";
import Answers from "./_answers.mdx";
import Task from "./_task.mdx";
import grades from "./grades.json";
import picture from "./answer.svg";
import { sum } from "./stats";
export const isShown = false;
export const scores = grades.map(({ score }) => score);

`;

/** Renders each island from the published script, as a browser would under the folder /course. */
async function publish(text: string, others = {}, afterBuild = () => {}) {
  const result = await readOwnLesson({ ...files, ...others, "en.mdx": start + text });
  const { url = "", code = "" } = result.lesson?.bundle?.script ?? {};
  afterBuild();
  runInThisContext(code);
  const _lesson = { useLocale: () => "zh", siteUrl: (path: string) => `/course${path}` };
  const host = { React, _jsx_runtime: jsxRuntime, _lesson, _createPlaceholder: createPlaceholder };
  const islands = globalThis.reconcileBundles?.[url.split("/").at(-2)!]?.(host as never) ?? {};
  const html = Object.values(islands).map((create) => renderToStaticMarkup(create() as never));
  const contents = result.published.map(({ content }) => Buffer.from(content ?? "").toString());
  return {
    issues: result.issues.filter(({ code }) => code !== "field-invalid").map(formatIssue),
    shown: html.join("").replaceAll(/<\/?i>/g, ""),
    published: [result.lesson?.code, ...contents].join("\n"),
  };
}

describe("a lesson publishes only what its islands need", () => {
  it.each([
    [
      "{frontmatter.isSolved && <><Answers />SECRET<img src={picture} /></>}\n\n<Show value={1} />",
      "1",
    ],
    ["The sum is {sum}, of {scores.length}.\n\n<Show value={1} />", "1"],
    ["<Show value={frontmatter.title} />", "Clocks"],
    ["<Show value={scores} format={(all) => all.join(frontmatter.chart.unit)} />", "4ms6"],
    ["<Show value={sum} />", "10"],
    ["{grades.map((one) => <Show key={one.score} value={one.score} />)}", "46"],
    ['{sum > 10 ? <p>SECRET</p> : <Show value="Later" />}', "Later"],
    ['<Show value={sum > 10 ? "SECRET" : "Later"} />', "Later"],
    ["<Show value={1}>{sum > 10 && <p>SECRET</p>}</Show>", "1"],
    ["{isShown ? <p>SECRET</p> : <Show value={1} format={(n) => n + 1} />}", "2"],
    [
      "export const Key = () => frontmatter.isSolved ? <Answers /> : frontmatter.title;\n\n<Key />",
      "Clocks",
    ],
    [
      'export function Key() {\n  if (!isShown) return "Later";\n  return <p>SECRET</p>;\n}\n\n<Key />',
      "Later",
    ],
    [
      "export const { title } = frontmatter;\nexport const Title = () => title;\n\n<Title />",
      "Clocks",
    ],
    ['<Task n={2} factor={3} answer="SECRET" />', "6"],
    [
      "export const Staff = ({ children }) => isShown ? children : null;\n\n<Staff>SECRET</Staff>\n\n<Show value={1} />",
      "1",
    ],
    ["export const solutions = { q1: <p>SECRET</p> };\n\n<Show value={1} />", "1"],
    ["export const names = grades.map(({ name }) => <p>{name}</p>);\n\n<Show value={1} />", "1"],
    ['export const key = new Map([[1, "SECRET"]]);\n\n<Show value={1} />', "1"],
    ["export const ok = grades.every(({ score }) => score > 0);\n\n<Show value={1} />", "1"],
    [
      "export const meta = { key: { show: false }, tags: [1] };\nexport const Key = () => meta.key.show ? <p>SECRET</p> : meta.tags.join();\n\n<Key />",
      "1",
    ],
    ['import { count } from "./tools";\n\n<Show value={count(grades)} />', "2"],
    ['<div hidden><Show value="SECRET" /></div>\n\n<Show value={1} />', "1"],
  ])("%j", async (text, shown) => {
    const result = await publish(text);
    expect(result).toMatchObject({ shown });
    expect(result.issues.filter((issue) => !issue.includes("marked as hidden"))).toEqual([]);
    expect(result.published).not.toContain("SECRET");
  });

  it("warns if code that runs for its effect reads imported data", async () => {
    const { issues } = await publish("export const _ = void grades.sort();\n\n<Show value={1} />");
    expect(issues).toEqual([expect.stringMatching(/en.mdx:17 warning .*can download grades/)]);
  });
});

describe("an island in the script behaves as it is written", () => {
  it.each([
    ["<Same a={modes.fast} />", "true"],
    ["<Same a={grades[1]} b={grades[1]} />", "true"],
    ["{[1, 2].map((n) => <Show value={10} format={(value) => value * n} />)}", "1020"],
    ["<Show value={new Set([1, 1])} format={(set) => set.size} />", "1"],
    ['import { useLocale } from "@reconcile/lesson";\n\n<Show value={useLocale()} />', "zh"],
    ["<Show value={`url(${picture})`} format={(url) => url.slice(0, 14)} />", "url(/course/_r"],
    ["export const Unit = ({ isShown }) => isShown ? 'on' : 'off';\n\n<Unit isShown />", "on"],
    [
      "export const list = [];\nexport const _ = void list.push(7);\nexport const A = () => list[0];\n\n<A />",
      "7",
    ],
    [
      "export const list = [];\nexport const _ = list.push(7);\nexport const A = () => list[0];\n\n<A />",
      "7",
    ],
    [
      "export const config = { n: 1 };\nexport const all = Object.assign(config, { n: 7 });\nexport const A = () => config.n;\n\n<A />",
      "7",
    ],
    [
      'export const all = Object.assign(modes.fast, { name: "set" });\n\n<Show format={() => modes.fast.name} />',
      "set",
    ],
    [
      "export const state = { n: 1 };\nexport const A = () => { state.n++; return state.n; };\n\n<A />",
      "2",
    ],
    [
      'import { title as previous } from "./tools";\nexport const title = "B";\n\n<Show format={() => previous + title} />',
      "AB",
    ],
    [
      'import { useLocale } from "@reconcile/lesson";\nexport const translate = (texts) => texts[useLocale()];\n\n<Show value={translate({ en: "Yes", zh: "是" })} />',
      "是",
    ],
    ['import "./set-up";\n\n<Show format={() => modes.slow} />', "set"],
  ])("%j", async (text, shown) => {
    const setUp = 'import { modes } from "./show";\nmodes.slow = "set";';
    expect(await publish(text, { "set-up.jsx": setUp })).toMatchObject({ shown, issues: [] });
  });

  it.each([
    ["<Show value={yearsSince(2000)} />", "100"],
    [
      'export const picked = pick([..."abcdefghijklmnopqrstuvwxyz"]);\n\n<Show value={picked} />',
      "z",
    ],
    ["<Show {...{ value: yearsSince(2000) }} />", "100"],
    ["{[2098, 2099].map((year) => <Show key={year} value={yearsSince(year)} />)}", "21"],
    ["<Task n={yearsSince(2000)} factor={2} />", "200"],
  ])("computes %j for each reader", async (text, shown) => {
    onTestFinished(() => void vi.restoreAllMocks());
    function visitLater() {
      vi.spyOn(Date, "now").mockReturnValue(Date.UTC(2100, 5));
      vi.spyOn(Math, "random").mockReturnValue(0.999);
    }
    const imports = 'import { pick, yearsSince } from "./tools";\n\n';
    expect(await publish(imports + text, {}, visitLater)).toMatchObject({ shown, issues: [] });
  });

  it("has the class names of the style sheet, although the prose has a module of the same name", async () => {
    const { shown, published } = await publish(
      'import prose from "./a/s.module.css";\nimport Box from "./b/box";\n\n<p className={prose.box}>A</p>\n\n<Box />',
      {
        "a/s.module.css": ".box { color: red }",
        "b/s.module.css": ".box { color: tan }",
        "b/box.jsx": 'import styles from "./s.module.css";\nexport default () => styles.box;',
      },
    );
    expect(published).toContain(`.${shown}{color:tan}`);
  });
});
