/** These tests hold back responses, and check that the page shows what it is waiting for. */
import { expect, type Locator, type Page, test } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { en as classes } from "@/lib/i18n/messages/classes";
import { createAccount } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { button, press } from "./helpers/controls";
import { hold } from "./helpers/hold";
import { hydrated } from "./helpers/hydrated";
import { paste } from "./helpers/lab";
import { comeBackOnline } from "./helpers/online";
import { preferPlainEditor } from "./helpers/plain-editor";
import { giveRole } from "./helpers/shared-admin";
import { withoutTypeScript } from "./helpers/without-typescript";

const { site, workspace } = messages.en;
const loadingBar = (page: Page): Locator => page.locator("[data-loading-page]");

test("a link shows that its page is loading, until it arrives or the reader goes back", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce", forcedColors: "active" });
  await page.goto("/en/about");
  const home = page.getByRole("banner").locator('a[href="/en"]');
  await hydrated(home);
  const topEdge = (): Promise<Buffer> =>
    page.screenshot({ clip: { x: 0, y: 0, width: 100, height: 2 } });
  const idle = await topEdge();

  const releaseHome = await hold(page, ({ pathname }) => pathname === "/en");
  await home.click();
  await expect(loadingBar(page)).toHaveText(site.loadingPage);
  await expect.poll(async () => idle.equals(await topEdge())).toBe(false);
  releaseHome();
  await page.waitForURL("/en");
  await expect(loadingBar(page)).toHaveCount(0);

  await hold(page, /\/en\/learn\//);
  await press(page, site.search);
  await page.keyboard.type("workqueue");
  await page.getByRole("option").and(page.locator('[href^="/en/learn/"]')).first().click();
  await expect(loadingBar(page)).toBeVisible();
  await page.goBack();
  await page.waitForURL("/en/about");
  await expect(loadingBar(page)).toHaveCount(0);
});

test("a form shows that the page after it is loading", async ({ page }) => {
  const { id } = await createAccount(page.request);
  await giveRole(id, "instructor");
  await page.goto("/en/classes");
  const release = await hold(page, /\/en\/classes\/[^/?]+\/people\?_rsc/);
  await hydrated(button(page, classes.list.create));
  await page.getByLabel(classes.settings.name).fill("Autumn");
  await press(page, classes.list.create);
  await expect(loadingBar(page)).toBeVisible();
  release();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Autumn");
  await expect(loadingBar(page)).toHaveCount(0);
});

test("a run that waits for a download says so, and does not blame the computer", async ({
  page,
}) => {
  await preferPlainEditor(page);
  const releases = [
    await hold(page, "**/compiler.js"),
    await hold(page, ({ pathname }) => pathname.startsWith("/sandbox/")),
    await hold(page, "**/_reconcile/labs/workqueue/*.js"),
  ];
  await page.clock.install();
  await page.goto("/en/labs/workqueue");
  await page.getByRole("textbox", { name: "queue.ts" }).waitFor();
  await press(page, workspace.run.run);
  const results = page.locator("#workspace-results");
  await expect(results).toContainText(workspace.run.running);
  for (const release of releases) {
    await page.clock.fastForward(10_000);
    await expect(results).toContainText(workspace.run.downloading);
    await expect(results).not.toContainText(workspace.run.long);
    release();
  }
  await expect(results).toContainText("not written yet");
  await expect(results).not.toContainText(workspace.run.downloading);
});

test("a lab requests the compiler after the editor, and has no verdict on unchecked code", async ({
  page,
}) => {
  const releaseEditor = await hold(page, "**/monaco.js");
  const releaseTypes = await hold(page, "**/type-checker.js");
  const compilerRequests: string[] = [];
  page.on("request", (request) => {
    if (request.url().endsWith("/compiler.js")) compilerRequests.push(request.url());
  });
  await page.goto("/en/labs/workqueue", { waitUntil: "commit" });
  const problems = page.locator("#workspace-problems");
  // The page offers this after some seconds without the editor.
  await button(page, workspace.edit.plainMeanwhile).waitFor();
  expect(compilerRequests).toEqual([]);
  await expect(problems).toHaveText(workspace.problems.unchecked);

  releaseEditor();
  await expect.poll(() => compilerRequests).toHaveLength(1);
  // After a run, the compiler has answered, and only the types are unchecked.
  await press(page, workspace.run.run);
  await expect(page.locator("#workspace-results")).toContainText("not written yet");
  await expect(problems).toHaveText(workspace.problems.unchecked);
  releaseTypes();
  await expect(problems).toHaveText("No problems");
});

test("code is not called free of problems if the compiler cannot be loaded", async ({ page }) => {
  await preferPlainEditor(page);
  await page.route("**/compiler.js", (route) => route.abort());
  await page.goto("/en/labs/workqueue");
  const editor = page.getByRole("textbox", { name: "queue.ts" });
  await editor.waitFor();
  await press(page, workspace.run.run);
  await page.locator('[data-kind="ours"]').waitFor();
  await expect(page.locator("#workspace-problems")).toHaveText(workspace.problems.unchecked);
  await page.unrouteAll();
  await comeBackOnline(page);
  await expect(page.locator("#workspace-problems")).toHaveText("No problems");
});

/** The position of each word in the window, as x and y. */
function positionsOf(code: Locator, words: readonly string[]): Promise<Record<string, number[]>> {
  return code.evaluate((element, wanted) => {
    const positions: Record<string, number[]> = {};
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    for (let text = texts.nextNode(); text; text = texts.nextNode()) {
      for (const word of wanted) {
        const at = text.nodeValue?.indexOf(word) ?? -1;
        if (at < 0) continue;
        const range = new Range();
        range.setStart(text, at);
        range.setEnd(text, at + word.length);
        const { x, y } = range.getBoundingClientRect();
        positions[word] = [x, y];
      }
    }
    return positions;
  }, words);
}

test("a lab shows the student's code before its editor, which then leaves each word in place", async ({
  page,
}) => {
  const long = `    call(${"queue.items[next].key + 'a-b', ".repeat(7)}wrapped);`;
  const chinese = `  // ${"队列为空时（没有元素），等待 add 被调用。".repeat(5)}末尾`;
  const draft = `${`${long.replace("wrapped", "0")}\n`.repeat(20)}first;\n${long}\n${chinese}\nlast;${"\n".repeat(60)}`;
  await withoutTypeScript(page);
  await page.goto("/en/labs/workqueue");
  await paste(page, draft);
  await page.keyboard.press("ControlOrMeta+s");
  await page.locator('[data-state="device"]').waitFor();

  const release = await hold(page, "**/monaco.js");
  await page.reload({ waitUntil: "commit" });
  const preview = page.getByRole("group", { name: "Code in queue.ts" });
  await preview.getByText("wrapped").evaluate((word) => word.scrollIntoView({ block: "center" }));
  await preview.focus();
  const words = ["first", "wrapped", "尾", "last"];
  const before = await positionsOf(preview, words);
  await expectAccessible(page);

  release();
  await expect(preview).toHaveCount(0);
  await expect(page.locator(".monaco-editor.focused")).toContainText("wrapped");
  const after = await positionsOf(page.locator(".view-lines"), words);
  for (const word of words)
    // Monaco rounds its margins to whole pixels.
    expect(after[word], word).toEqual(before[word]?.map((px) => expect.closeTo(px, -0.3)));
  expect(Object.keys(after)).toHaveLength(words.length);
});
