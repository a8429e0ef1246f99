import path from "node:path";
import { expect, type Locator, type Page, test } from "@playwright/test";
import lab from "@/labs/informer/lab";
import { explainUnavailable } from "@/lib/contract/language/unavailable";
import { applyMutant } from "@/lib/grader/mutant";
import { messages } from "@/lib/i18n/messages";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { labSources } from "@/lib/lab-folder/sources";
import { expectAccessible, expectAccessibleInBothThemes } from "./helpers/axe";
import { listStages, manifestOf, showTab, stageMenu } from "./helpers/lab";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";
import { withoutTypeScript } from "./helpers/without-typescript";

const { solution, mutants } = labSources(
  path.join(import.meta.dirname, "..", "..", "labs", "informer"),
  lab,
);
const wrong = applyMutant(
  solution,
  mutants.find(({ name }) => name === "version-of-the-list")!,
);
const words = messages.en.workspace;
const message = "lastSyncResourceVersion() should return the version of the last event";

test.use({ viewport: { width: 1366, height: 650 } });

async function boxOf(part: Locator): Promise<DOMRect> {
  return part.evaluate((element) => element.getBoundingClientRect().toJSON() as DOMRect);
}

/** Expects each part to be wholly in view, not covered, and clear of the others. */
async function expectTogether(...parts: Locator[]): Promise<void> {
  // A loading page replaces its panes, so all parts have to be there before any is measured.
  for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 });
  for (const part of parts) {
    const isOnTop = await part.evaluate((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    });
    expect(isOnTop, `${part.toString()} is not covered`).toBe(true);
  }
  const boxes = await Promise.all(parts.map(boxOf));
  for (const [index, a] of boxes.entries()) {
    for (const b of boxes.slice(index + 1)) {
      expect(a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top).toBe(
        true,
      );
    }
  }
}

const paneButton = (page: Page, text: string, pane: string): Locator =>
  page.getByRole("button", { name: text.replace("{pane}", pane) });

test("a lab opens on its first task, and a synchronous failure has no timeline", async ({
  page,
}) => {
  const task = page.getByRole("group", { name: words.guide.task });
  const stages = page.getByRole("navigation", { name: words.stage.all });
  const editor = page.getByRole("textbox", { name: "queue.ts" });
  const failure = page.locator("[data-test] > details[open]");
  await preferPlainEditor(page);
  await page.goto("/en/labs/workqueue");
  const heading = task.getByRole("heading", { level: 2 }).first();
  await expect(heading).toHaveText(/^Stage 1 · /);
  await expect(heading).toBeInViewport({ ratio: 1 });
  await expect
    .poll(() =>
      editor.evaluate((code: HTMLTextAreaElement) => code.value.slice(code.selectionStart)),
    )
    .toMatch(/^throw new Error\("not written yet: Queue.add"\)/);
  await stages.getByRole("button", { name: words.guide.overview }).click();
  await expect(task.getByRole("table").first()).toContainText("queue.ts");

  await editor.fill(
    (await editor.inputValue()).replace(/throw new Error\("not written.*/, "Date.now();"),
  );
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(page.getByRole("progressbar")).toContainText(/^Stage 1 \d of \d+ tests pass/);
  await failure.getByRole("button", { name: words.dock.trace }).waitFor();
  await expect(failure.getByText(explainUnavailable("Date.now")!.en.slice(0, 20))).toHaveCount(1);
  await failure.getByRole("button", { name: words.dock.trace }).click();
  await expect(page.getByRole("row", { name: /queue starts/ })).toBeVisible();
  await expect(page.getByRole("slider", { includeHidden: true })).toHaveCount(0);
  await expectAccessible(page);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test("the task starts in the top quarter, and the plain editor is the default", async ({
    page,
  }) => {
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url()));
    await page.goto("/en/labs/kubelet");
    await page.getByRole("tab", { name: words.pane.editor, exact: true }).tap();
    await expect(page.getByRole("textbox", { name: "restarts.ts" })).toHaveValue(/not written yet/);
    await expect(page.getByText(/Ctrl\+|⌃|⌘↩/).and(page.locator(":visible"))).toHaveCount(0);
    await page.getByRole("button", { name: words.run.run, exact: true }).tap();
    await expect(page.getByText(/isn’t written yet/)).toBeInViewport();
    await page.getByRole("tab", { name: words.guide.task }).tap();
    const heading = page.getByRole("heading", { name: /^Stage 1 · / });
    expect((await boxOf(heading)).top).toBeLessThan(664 / 4);
    expect(requests.filter((url) => url.includes("/monaco/"))).toEqual([]);
    await expectAccessible(page);
  });

  test("a long list of stages fits the screen, and marks the current one", async ({ page }) => {
    const { groups } = manifestOf("kubelet");
    await withoutTypeScript(page);
    await page.goto(`/en/labs/kubelet#stage-${groups.at(-1)!.id}`);
    await expect(stageMenu(page)).toContainText(`Stage ${groups.length} of ${groups.length}`);
    const last = (await listStages(page)).last();
    await expect(last).toHaveAttribute("aria-current", "step");
    await last.scrollIntoViewIfNeeded();
    await expect(last).toBeInViewport({ ratio: 0.99 });
  });
});

test("a failure, its trace and its test are beside the code, which keeps its size", async ({
  page,
}) => {
  const editor = page.getByRole("textbox", { name: "reflector.ts" });
  const task = page.getByRole("group", { name: words.guide.task });
  const results = page.locator("#workspace-results");
  const failure = page.locator('[data-test="reflector.events"]');
  const said = [failure.getByText(message), failure.locator("[data-comparison]")];
  const dock = page.getByRole("region", { name: words.pane.dock });
  const lanes = dock.getByRole("slider", { name: traceMessages.en.lanesLabel });
  const marked = dock.locator("li[aria-current]");
  const opener = failure.getByRole("button", { name: words.dock.source });

  await preferPlainEditor(page);
  await page.goto("/en/labs/informer");
  for (const file of ["backoff.ts", "reflector.ts"]) await replaceFile(page, file, wrong[file]!);
  const size = await boxOf(editor);
  await task.evaluate((pane) => pane.scrollTo(0, pane.scrollHeight));
  await page.keyboard.press("ControlOrMeta+Enter");

  await test.step("the failure is beside the code", async () => {
    await expect(failure.getByRole("slider")).toBeVisible();
    await expect(said[1]!).toHaveText(/expected.*"105".*actual.*"102"/);
    await expectTogether(editor, ...said, opener);
  });

  await test.step("the buttons stay in view below a failure that is taller than its pane", async () => {
    const pad = (bottom: string) =>
      said[0]!.evaluate((text, value) => (text.closest("p")!.style.paddingBottom = value), bottom);
    // Other labs have messages, values or stories that are this tall.
    await pad("40rem");
    await expectTogether(said[1]!, failure.getByRole("button", { name: words.dock.trace }));
    await pad("");
  });

  await test.step("the code keeps 22 lines beside a hint, and the task is one click away", async () => {
    await failure.getByText(words.debug.hint).click();
    await expect(failure.locator("[data-mistake-hint] li")).toBeVisible();
    expect(await boxOf(editor)).toEqual(size);
    const lineHeight = await editor.evaluate((code) => getComputedStyle(code).lineHeight);
    expect(size.height / parseFloat(lineHeight)).toBeGreaterThan(22);
    expect(size.width).toBeGreaterThan(800);
    await expectAccessible(page);
    await showTab(page, words.guide.task);
    await expect(task.getByRole("heading", { level: 2 }).first()).toHaveText(/^Stage 2 · /);
    await expect(task).toHaveJSProperty("scrollTop", 0);
    await showTab(page, words.pane.results);
  });

  await test.step("the test's source opens at the failed line, in color and in English", async () => {
    await opener.press("Enter");
    await expect(dock).toBeFocused();
    await expect(marked).toContainText(`"${message}").toBe("105");`);
    await expectTogether(dock, editor);
    await expect(marked).toBeInViewport({ ratio: 1 });
    await expect(dock).not.toContainText(/\p{Script=Han}/u);
    const line = await marked.getAttribute("value");
    await expect(dock.getByRole("button", { pressed: true })).toContainText(`reflector.ts:${line}`);
    const plain = await marked.evaluate((row) => getComputedStyle(row).color);
    await expect(marked.getByText('"105"')).not.toHaveCSS("color", plain);
    await expectAccessibleInBothThemes(page);
  });

  await test.step("the trace is beside the code too", async () => {
    await dock.getByRole("tab", { name: words.dock.trace }).click();
    await expect(lanes).toBeInViewport();
    await expectTogether(dock, editor);
    expect(await boxOf(editor)).toEqual(size);
    await expectAccessible(dock);
  });

  await test.step("the keyboard maximizes, closes, resizes and collapses panes", async () => {
    await page.keyboard.press("Shift+Alt+KeyM");
    await expect(editor).toBeHidden();
    await expect.poll(async () => (await boxOf(lanes)).width).toBeGreaterThan(1200);
    await expectAccessible(page);
    await page.keyboard.press("Escape");
    await expect(opener).toBeFocused();
    await expectTogether(editor, opener);

    await page.getByRole("separator", { name: words.pane.resizeLeft }).press("ArrowRight");
    await expect.poll(async () => (await boxOf(editor)).width).toBeLessThan(size.width);
    await results.press("Shift+Alt+KeyC");
    await expect(paneButton(page, words.pane.expand, words.pane.results)).toBeFocused();
    expect((await boxOf(editor)).width).toBeGreaterThan(size.width + 400);
    await page.keyboard.press("Enter");
    await expect(results).toBeFocused();
  });

  await test.step("at 200% zoom, the panes are tabs", async () => {
    await page.setViewportSize({ width: 683, height: 384 });
    await page.getByRole("tab", { name: words.pane.results }).click();
    await opener.click();
    await expect(page.getByRole("tab", { name: words.pane.dock, selected: true })).toBeVisible();
    await expect(marked).toBeInViewport();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      683,
    );
    await expectAccessible(page);
    await page.setViewportSize({ width: 1366, height: 650 });
  });

  await test.step("the student fixes the code with the test in view", async () => {
    await editor.fill(solution["reflector.ts"]!);
    await page.keyboard.press("ControlOrMeta+Enter");
    await expect(results).toBeVisible();
    await expect(editor).toBeFocused();
    await showTab(page, words.pane.dock);
    await expect(dock.getByRole("heading")).toHaveAttribute("data-status", "passed");
    await expect(marked).toContainText('"reflector.events"');
    await dock.getByRole("button", { name: words.dock.close }).click();
    await expect(results).toBeFocused();
  });
});

test("pane sizes that an earlier release stored still open", async ({ page }) => {
  await preferPlainEditor(page);
  await page.addInitScript(() => {
    if (window !== top) return;
    const key = "react-resizable-panels:reconcile.workspace";
    localStorage.setItem(`${key}.side`, '{"instructions":40,"editor":60}');
    localStorage.setItem(`${key}.wide`, '{"instructions":20,"editor":50,"results":30}');
    localStorage.setItem(`${key}.wide.code`, '{"instructions":30,"editor":70}');
    localStorage.setItem(`${key}.rows`, '{"code":30,"results":70}');
  });
  await page.goto("/en/labs/informer");
  const task = page.getByRole("group", { name: words.guide.task });
  const editor = page.getByRole("textbox", { name: "reflector.ts" });
  await expect(editor).toBeVisible();
  expect((await boxOf(task)).width / 1366).toBeCloseTo(0.4);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.keyboard.press("ControlOrMeta+Enter");
  await expectTogether(task, editor, page.locator("#workspace-results"));
  await expect.poll(async () => (await boxOf(task)).width / 1920).toBeCloseTo(0.3);
});
