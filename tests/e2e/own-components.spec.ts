/** A course's own components, in each way of serving it. */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test, type Locator, type Page } from "@playwright/test";
import send from "send";
import { writeFileAtomic } from "@/lib/files";
import { freePort } from "@/scripts/shared/free-port";
import { hiddenPlaces } from "./helpers/hidden-places";
import { startCommand, stopCommands } from "./helpers/command";
import { button } from "./helpers/controls";
import { fillSignUp } from "./helpers/sign-up";
import { watchForProblems } from "./helpers/watch-for-problems";
import { writeSuiteLab } from "@/tests/helpers/write-suite-lab";

const launcher = path.resolve("scripts", "reconcile.mjs");
const lesson = "content/storage/durability";
const importCounter = `import { Counter } from "@/${lesson}/parts";`;
const switchedOff = "{1 > 2 && <p>WITHHELD_TASK</p>}";

const parts = `import { Children, createContext, use, useEffect, useState } from "react";
import { useLocale } from "@reconcile/lesson";
import { useCount } from "counting";
import * as kernel from "@/lib/sim";
import dot from "./dot.svg";
import styles from "./parts.module.css";

export const Unit = createContext("");
export function Counter({ name, format = String }) {
  const [count, add] = useCount();
  const [isReady, setReady] = useState(false);
  useEffect(() => setReady(Object.keys(kernel).length > 0), []);
  if (name === "Fragile" && count > 0) throw new Error("It broke");
  return (
    <button className={styles.counter} disabled={!isReady} onClick={add}>
      <img src={dot} alt="" /> {name} {format(count)}{use(Unit)} {useLocale()}
    </button>
  );
}
export function Tabs({ children }) {
  const [at, setAt] = useState(0);
  const tabs = Children.toArray(children);
  return <div>{tabs.map((tab, i) => <button key={i} onClick={() => setAt(i)}>{tab.props.label}</button>)}{tabs[at]}</div>;
}
Tabs.Tab = ({ children }) => children;
`;

const text = `# Parts

import { Counter, Tabs, Unit } from "./parts";
export default ({ children }) => <Unit value="kg">{children}</Unit>;
export const Width = () => <p>Wide: {String(window.innerWidth > 0)}</p>;

<Counter name="Top" format={(count) => count * 10} />

<Tabs>
  <Tabs.Tab label="First">
    ${"A **long** text. ".repeat(200)}

    The end of the first tab.

    <Width />
  </Tabs.Tab>
  <Tabs.Tab label="Second">
    <Unit value="m">
      <Callout kind="tip">
        <Counter name="Nested" />
      </Callout>
    </Unit>
  </Tabs.Tab>
</Tabs>

<Counter name="Fragile" />

<button onClick={(event) => (event.target.title = "Pressed")}>Plain</button>

<Chart />
`;

const shared = `import type { MDXComponents } from "mdx/types";
import { useId } from "react";
import { useLocale } from "@reconcile/lesson";
import styles from "./storage/durability/parts.module.css";

function Chart() {
  return (
    <div id={useId()} lang={useLocale()} className={styles.chart}>
      <svg width={400} height={60} aria-label="Delays">
        <text x={54} y={40} textAnchor="end">1600</text>
      </svg>
      <a href="/en/learn/hidden" style={{ display: "block", width: "25rem" }}>Hidden places</a>
      <a href="/docs/gone">Gone</a>
    </div>
  );
}
export const useMDXComponents = (): MDXComponents => ({ Chart });
`;

let course: string;
const write = (file: string, content: string) => writeFileAtomic(path.join(course, file), content);
const edit = (file: string, from: string | RegExp, to: string) =>
  write(file, readFileSync(path.join(course, file), "utf8").replace(from, to));

test.describe.configure({ mode: "default" });
test.beforeAll(async () => {
  course = mkdtempSync(path.join(tmpdir(), "reconcile 组件 "));
  const create = (...args: string[]) =>
    startCommand(launcher, ["new", ...args], course).ends(0, "");
  await create("course", course, "--example", "--language", "en");
  await create("mission", "outage", "--lesson", "durability");
  await create("lesson", "hidden", "--module", "storage");
  rmSync(path.join(course, "content/storage/hidden"), { recursive: true });
  for (const [name, content] of Object.entries(hiddenPlaces))
    write(`content/storage/hidden/${name}`, content);
  write("content/mdx-components.tsx", shared);
  write("node_modules/counting/package.json", '{ "exports": "./hook.js" }');
  write(
    "node_modules/counting/hook.js",
    'exports.useCount = () => require("react").useReducer((count) => count + 1, 0);',
  );
  write(`${lesson}/en.mdx`, text);
  write(`${lesson}/parts.jsx`, parts);
  write(`${lesson}/parts.module.css`, ".counter { width: 200px; background: url(dot.svg) }");
  write(`${lesson}/dot.svg`, '<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"/>');
  for (const name of ["quiz.yaml", "predictions.ts"]) rmSync(path.join(course, lesson, name));
  edit(
    `${lesson}/missions/outage/en.mdx`,
    /^/,
    `${importCounter}\n\nThe story begins.\n\n<Counter name="Story" />\n\n${switchedOff}\n\n`,
  );
  writeSuiteLab(course, "en");
  edit(
    "labs/bank-account/instructions/en.mdx",
    /$/,
    `\n${importCounter}\n\n<Counter name="Task" />\n\n${switchedOff}`,
  );
  edit(
    "labs/bank-account/hints/en.mdx",
    /^.*/,
    `${importCounter}\n\n$&\n\n<Counter name="Hint" />\n\n${switchedOff}\n`,
  );
});
test.afterEach(stopCommands);
test.afterAll(() => rmSync(course, { recursive: true, force: true, maxRetries: 10 }));

async function count(page: Page, before: string, after: string): Promise<void> {
  await button(page, `${before} en`).click();
  const counter = button(page, `${after} en`);
  await expect(counter).toHaveCSS("width", "200px");
  await expect(counter.locator("img")).toHaveJSProperty("naturalWidth", 7);
}

async function visitEveryText(page: Page, site: string): Promise<void> {
  const problems = watchForProblems(page, site);
  await page.goto(`${site}/en/learn/durability/`);
  await button(page, "Fragile 0kg en").click();
  await expect(page.getByRole("article").getByRole("alert")).toContainText("It broke");
  await count(page, "Top 0kg", "Top 10kg");
  await expect(page.getByText("Wide: true")).toBeVisible();
  await button(page, "Second").click();
  await count(page, "Nested 0m", "Nested 1m");
  await button(page, "Plain").click();
  await expect(button(page, "Plain")).toHaveAttribute("title", "Pressed");

  await page.goto(`${site}/en/learn/durability/present/`);
  await page.locator("[data-screen]").press("ArrowRight");
  await count(page, "Top 0kg", "Top 10kg");
  await test.step("the lecture enlarges pixels, rem and text alike", async () => {
    const screen = page.locator("[data-screen]:visible");
    const chart = screen.getByLabel("Delays");
    await screen.press("End");
    await expect(chart).toBeVisible();
    const measure = (part: Locator) =>
      part.evaluate((each) => each.getBoundingClientRect().toJSON());
    const box = await measure(chart);
    const label = await measure(chart.getByText("1600"));
    expect(box.width).toBeGreaterThan(500);
    expect(label.left).toBeGreaterThan(box.left);
    expect((await measure(screen.getByText("Hidden places"))).width).toBeCloseTo(box.width, 0);
    await screen.getByRole("link", { name: "Hidden places" }).click();
    await button(page, "Show the answer").click();
    await expect(page.getByText("UNINDEXED_ANSWER")).toBeVisible();
  });

  await page.goto(`${site}/en/labs/bank-account/`);
  await count(page, "Task 0", "Task 1");
  await page.getByRole("tab", { name: "Hints" }).click();
  await button(page, "Show hint 1 of 3").click();
  await count(page, "Hint 0", "Hint 1");

  await page.goto(`${site}/en/missions/outage/`);
  await count(page, "Story 0", "Story 1");
  expect(problems).toEqual([]);
}

/** The markers in a folder's files. Those that a reader can reveal count only in the search index. */
function findMarkers(folder: string): string[] {
  const entries = readdirSync(path.join(course, folder), { recursive: true, withFileTypes: true });
  const markers = entries.flatMap((entry) => {
    const file = path.join(entry.parentPath, entry.name);
    const isIndex = file.includes(path.join("_reconcile", "search"));
    const pattern = isIndex ? /(?:WITHHELD|UNINDEXED|SHOWN)_[A-Z]+/g : /WITHHELD_[A-Z]+/g;
    return (entry.isFile() && readFileSync(file, "latin1").match(pattern)) || [];
  });
  return [...new Set(markers)];
}

test("a private site serves components only to its readers", async ({ page, browser }) => {
  const PORT = String(await freePort());
  const site = `http://localhost:${PORT}`;
  const env = { PORT, REQUIRE_SIGN_IN: "1", WEB_PROCESSES: "1", GRADER_SIZE: "1" };
  await startCommand(launcher, ["start"], course, env).prints("Reconcile is ready");
  await page.goto(`${site}/en/sign-up`);
  await fillSignUp(page, "en");
  await expect(page).not.toHaveURL(/sign-up/);
  await visitEveryText(page, site);

  const script = await page.locator('script[src*="/components/"]').getAttribute("src");
  expect((await fetch(site + script)).status).toBe(401);

  await test.step("nothing hidden is served", async () => {
    expect(findMarkers(".reconcile/public")).toEqual(["SHOWN_TEXT"]);
    for (const [url, shown] of [
      ["/en/learn/hidden", "SHOWN_TEXT"],
      ["/en/learn/hidden/present", "SHOWN_TEXT"],
      ["/en/labs/bank-account", "deposit"],
      ["/api/labs/bank-account", "## Stage 1"],
      ["/en/missions/outage/mission.json", "The story begins"],
    ]) {
      const body = await (await page.request.get(site + url)).text();
      expect(body).toContain(shown);
      expect(body).not.toContain("WITHHELD_");
    }
  });

  await test.step("the text is there without JavaScript", async () => {
    const storageState = await page.context().storageState();
    const plain = await browser.newPage({ storageState, javaScriptEnabled: false });
    await plain.goto(`${site}/en/learn/durability`);
    await expect(plain.getByText("The end of the first tab.")).toBeVisible();
    await plain.close();
  });

  await test.step("a script that did not load is loaded again", async () => {
    await page.route("**/components/*/index.js", (route) => route.abort());
    await page.goto(`${site}/en/learn/durability`);
    const retry = page.getByRole("alert").getByRole("button").first();
    await retry.waitFor();
    await page.unrouteAll();
    await retry.click();
    await count(page, "Top 0kg", "Top 10kg");
  });
});

test("an export has working components under a sub-path", async ({ page }) => {
  await startCommand(launcher, ["export"], course).ends(0, "");
  expect(findMarkers("out")).toEqual(["SHOWN_TEXT"]);
  const port = await freePort();
  const host = createServer((request, response) => {
    send(request, request.url!.split("?")[0]!, { root: course }).pipe(response);
  });
  await once(host.listen(port, "localhost"), "listening");
  await visitEveryText(page, `http://localhost:${port}/out`).finally(() => host.close());
});

test("the course's tsconfig.json has the types that a component imports", async () => {
  await startCommand(launcher, ["check-content"], course).ends(0, "");
  write("content/wrong.tsx", "export default <a href={1} />;");
  const compiler = path.resolve("node_modules/typescript7/bin/tsc");
  // Playwright sets FORCE_COLOR, which would change the format of the errors.
  const args = [compiler, "--pretty", "false"];
  const { stdout } = spawnSync(process.execPath, args, { cwd: course, encoding: "utf8" });
  expect(stdout.match(/^content\S+(?=\()/gm)).toEqual(["content/wrong.tsx"]);
  rmSync(path.join(course, "content/wrong.tsx"));
});

test("the preview follows a component's edits, and recovers from an error", async ({ page }) => {
  const PORT = String(await freePort());
  await startCommand(launcher, ["dev"], course, { PORT }).prints("The preview is ready");
  await page.goto(`http://localhost:${PORT}/en/learn/durability`);
  await count(page, "Top 0kg", "Top 10kg");
  edit(`${lesson}/en.mdx`, "The end of", "The new end of");
  await expect(page.getByText("The new end of")).toBeVisible();
  await count(page, "Top 10kg", "Top 20kg");
  write(`${lesson}/parts.jsx`, `\nconst = 1;\n${parts}`);
  await expect(page.getByText("parts.jsx:2").first()).toBeVisible();
  write(`${lesson}/parts.jsx`, parts.replace("{name}", "New {name}"));
  await count(page, "New Top 0kg", "New Top 10kg");
});
