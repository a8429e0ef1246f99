import path from "node:path";
import { expect, test, type Locator, type Page } from "@playwright/test";
import lab from "@/labs/workqueue/lab";
import { labSources } from "@/lib/lab-folder/sources";
import { messages } from "@/lib/i18n/messages";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { createAccount, submit } from "./helpers/api";
import { expectAccessible, expectAccessibleIn } from "./helpers/axe";
import { hydrated } from "./helpers/hydrated";
import { writeFiles } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";

const { solution } = labSources(
  path.join(import.meta.dirname, "..", "..", "labs", "workqueue"),
  lab,
);
const mine = lab.files.filter((file) => !file.readonly).map((file) => file.path);
/** The reference, but it does not tell the metrics when a worker takes an item that has waited. */
const wrong: typeof solution = {
  ...solution,
  "queue.ts": solution["queue.ts"]!.replace(
    "this.metrics.get(item);",
    "if (this.clock.now() !== 250) $&",
  ),
};
const files = Object.fromEntries(mine.map((file) => [file, wrong[file] ?? ""]));
const broken = "queue.metrics-times";
const words = traceMessages.en;

/** Opens the lab with the plain text area and writes a solution with a known mistake, a file after the other. */
async function write(page: Page, locale: "en" | "zh" = "en"): Promise<void> {
  await preferPlainEditor(page);
  await page.goto(`/${locale}/labs/workqueue`);
  // On a narrow screen the panes are tabs.
  if ((page.viewportSize()?.width ?? 0) < 800) {
    const tab = page.getByRole("tab", { name: messages[locale].workspace.pane.editor });
    await hydrated(tab);
    await tab.click();
  }
  await writeFiles(page, files);
}

/** The test sends no messages, so its trace is shown only on request. */
const openerOf = (page: Page, locale: "en" | "zh" = "en") =>
  page
    .locator(`[data-test="${broken}"]`)
    .getByRole("button", { name: messages[locale].workspace.dock.trace });

const lanes = (within: Pick<Page, "getByRole">, locale: "en" | "zh" = "en") =>
  within.getByRole("slider", { name: traceMessages[locale].lanesLabel });

const dockOf = (page: Page, locale: "en" | "zh" = "en") =>
  page.getByRole("region", { name: messages[locale].workspace.pane.dock });

async function enlarge(page: Page) {
  await openerOf(page).click();
  const dock = dockOf(page);
  await expect(lanes(dock)).toBeVisible();
  return dock;
}

/** The start of each element that reaches beyond the window's right edge. */
function listOverflowing(dock: Locator): Promise<string[]> {
  return dock.evaluate((frame) =>
    [...frame.querySelectorAll("*")]
      .filter((part) => part.getBoundingClientRect().right > window.innerWidth + 1)
      .map((part) => part.outerHTML.slice(0, 120)),
  );
}

test("a failed test opens at the end of its run; from there one steps, compares and filters, by mouse and by keyboard", async ({
  page,
}) => {
  const scripts = new Set<string>();
  page.on("response", (response) => {
    if (response.request().resourceType() === "script" && response.url().startsWith("http"))
      scripts.add(response.url());
  });
  const viewerIsLoaded = async () => {
    const texts = await page.evaluate(
      (urls) => Promise.all(urls.map(async (url) => (await fetch(url)).text())),
      [...scripts],
    );
    return texts.some((text) => text.includes(words.lanesLabel));
  };
  await write(page);
  expect(await viewerIsLoaded(), "the viewer is no part of the page before the first failure").toBe(
    false,
  );
  await page.getByRole("button", { name: messages.en.workspace.run.run, exact: true }).click();
  const dock = await enlarge(page);
  const enlargeButton = openerOf(page);
  const slider = lanes(dock);
  await expect(slider).toHaveAttribute("aria-valuetext", words.noneChosen);
  await slider.press("End");
  await expect(slider).toHaveAttribute("aria-valuetext", "250 ms: get() resolved: api");
  expect(await viewerIsLoaded()).toBe(true);
  const opened = Number(await slider.getAttribute("aria-valuenow"));
  const states = dock.getByRole("region", { name: words.states.label });

  await test.step("causes and states are beside it", async () => {
    await expect(states).toContainText("[api]");
    // The lab's own picture of the queue.
    await expect(dock.getByRole("group", { name: "processing a worker has it" })).toContainText(
      "api",
    );
  });

  await test.step("the further controls appear when the trace is maximized", async () => {
    await expect(dock.getByRole("button", { name: words.pin.pin })).toHaveCount(0);
    await dock.getByRole("button", { name: words.maximize }).click();
    await expect(dock).toBeFocused();
  });

  await test.step("stepping goes event by event, and a pinned moment is compared with", async () => {
    await dock.getByRole("button", { name: words.play.back }).click();
    await expect(slider).toHaveAttribute("aria-valuenow", String(opened - 1));
    await dock.getByRole("button", { name: words.play.first }).click();
    await expect(slider).toHaveAttribute("aria-valuenow", "0");
    await dock.getByRole("button", { name: words.pin.pin }).click();
    await dock.getByRole("button", { name: words.play.last }).click();
    await expect(slider).toHaveAttribute("aria-valuenow", String(opened));
    await expect(states).toContainText(words.pin.since);
    await expect(states).toContainText("processing");
    await dock.getByRole("button", { name: words.pin.unpin }).click();
    await expect(states).not.toContainText(words.pin.since);
  });

  await test.step("a press on a mark chooses it, and a drag along the axis scrubs", async () => {
    await dock.getByRole("button", { name: words.zoom.fit }).click();
    await slider.scrollIntoViewIfNeeded();
    const box = await slider.boundingBox();
    if (!box) throw new Error("The lanes have no place.");
    await page.mouse.move(box.x + box.width - 60, box.y + 10);
    await page.mouse.down();
    await page.mouse.move(box.x + 90, box.y + 10, { steps: 5 });
    await page.mouse.up();
    await expect(slider).toHaveAttribute("aria-valuenow", "0");
  });

  await test.step("a filter keeps stepping and the table to what fits it", async () => {
    // Only a change is announced, and the last of this step chooses the first event.
    await dock.getByRole("button", { name: words.play.last }).click();
    await dock.getByRole("button", { name: words.filter.button }).click();
    await dock.getByRole("checkbox", { name: words.families.said }).uncheck();
    await dock.getByRole("radio", { name: words.table }).check();
    const rows = dock.getByRole("row");
    await expect(rows.filter({ hasText: "add(" })).toHaveCount(0);
    await expect(rows.filter({ hasText: "queue is now" }).first()).toBeVisible();

    await dock.getByRole("searchbox", { name: words.filter.text }).fill("dirty: [api]");
    await expect(dock.getByText(/^\d+ of \d+ events$/)).toBeVisible();
    await expect(rows.filter({ hasText: "queue starts" })).toHaveCount(0);
    await dock.getByRole("button", { name: words.filter.clear }).click();
    await expect(rows.filter({ hasText: "add(" }).first()).toBeVisible();

    const start = rows.filter({ hasText: "queue starts" });
    await start.getByRole("button").click();
    await expect(start).toHaveAttribute("aria-current", "true");
    await expect(dock.getByRole("status").filter({ hasText: "queue starts" })).toBeAttached();
  });

  await test.step("axe finds nothing in the filter and the table", async () => {
    await expectAccessible(dock);
    await dock.getByRole("button", { name: messages.en.workspace.dock.close }).click();
    await expect(dock).toBeHidden();
  });

  await test.step("from failure to cause and back by keyboard alone", async () => {
    await enlargeButton.focus();
    await page.keyboard.press("Enter");
    await expect(slider).toBeVisible();
    for (
      let presses = 0;
      presses < 30 && !(await slider.evaluate((element) => element === document.activeElement));
      presses++
    )
      await page.keyboard.press("Tab");
    await expect(slider).toBeFocused();

    const end = (await slider.getAttribute("aria-valuenow")) ?? "";
    await page.keyboard.press("Home");
    await expect(slider).toHaveAttribute("aria-valuetext", /queue starts/);
    await page.keyboard.press("ArrowRight");
    await expect(slider).toHaveAttribute("aria-valuenow", "1");
    await page.keyboard.press("ArrowUp");
    await expect(slider).toHaveAttribute("aria-valuetext", /add\("api"\)/);
    await page.keyboard.press("f");
    await expect(slider).toHaveAttribute("aria-valuenow", end);
    await page.keyboard.press("Home");
    await page.keyboard.press(" ");
    await expect(slider).not.toHaveAttribute("aria-valuenow", "0");
    await page.keyboard.press(" ");
    await page.keyboard.press("Escape");
    await expect(dock).toBeHidden();
    await expect(enlargeButton).toBeFocused();
  });

  await test.step("a docked trace stays open when the window crosses a breakpoint, and the panes are rearranged", async () => {
    await enlarge(page);
    await dock.getByRole("button", { name: words.play.back }).click();
    const chosen = (await slider.getAttribute("aria-valuenow")) ?? "";
    const width = () => slider.evaluate((element: HTMLElement) => element.offsetWidth);
    const wide = await width();
    const tabs = page.getByRole("tab", {
      name: messages.en.workspace.pane.editor,
      exact: true,
      includeHidden: true,
    });
    await expect(tabs).toHaveCount(0);

    await page.setViewportSize({ width: 600, height: 800 });
    await expect(tabs).toHaveCount(1);
    await expect(slider).toHaveAttribute("aria-valuenow", chosen);
    await expect(slider).toBeVisible();
    await expect.poll(width).toBeLessThan(600);
    await page.setViewportSize({ width: 1000, height: 800 });
    await expect(tabs).toHaveCount(0);
    await expect.poll(width).toBeLessThan(500);
    await expect(slider).toBeInViewport();
    await page.setViewportSize({ width: 1440, height: 900 });
    await expect.poll(width).toBe(wide);
    await expect(slider).toHaveAttribute("aria-valuenow", chosen);

    await slider.press("Escape");
    await expect(enlargeButton).toBeFocused();
  });

  await test.step("the lanes are not stretched if their size changes twice before a frame", async () => {
    const canvas = lanes(await enlarge(page))
      .locator("canvas")
      .first();
    const shownWidth = () => canvas.evaluate((element) => element.clientWidth);
    const stretch = () =>
      canvas.evaluate((element: HTMLCanvasElement) => element.clientWidth / element.width);
    await expect.poll(stretch).toBeCloseTo(1);
    const release = await page.evaluateHandle(() => {
      const request = requestAnimationFrame;
      const held: FrameRequestCallback[] = [];
      window.requestAnimationFrame = (callback) => held.push(callback);
      return () => {
        window.requestAnimationFrame = request;
        for (const callback of held) request(callback);
      };
    });
    for (const width of [1200, 1500]) {
      const before = await shownWidth();
      await page.setViewportSize({ width, height: 900 });
      await expect.poll(shownWidth).not.toBe(before);
    }
    await release.evaluate((run) => run());
    await expect.poll(stretch).toBeCloseTo(1);
  });

  await test.step("the viewer fits into 320 pixels", async () => {
    await page.setViewportSize({ width: 320, height: 800 });
    await page.getByRole("tab", { name: messages.en.workspace.pane.dock }).click();
    await dock.getByRole("button", { name: words.maximize }).click();
    await expect(dock.getByRole("button", { name: words.zoom.fit })).toBeVisible();
    await expect.poll(() => listOverflowing(dock)).toEqual([]);
  });
});

test("a stored submission shows the run of what failed, once it is asked for", async ({ page }) => {
  await createAccount(page.request);
  await submit(page.request, files);
  await page.goto("/en/progress");
  await page.locator('a[href*="/progress/submissions/"]').first().click();
  const show = page.getByRole("button", { name: messages.en.workspace.trace.show }).first();
  await hydrated(show);
  await show.click();
  await lanes(page).press("End");
  await expect(lanes(page)).toHaveAttribute("aria-valuetext", "250 ms: get() resolved: api");

  await page.getByRole("button", { name: messages.en.workspace.trace.enlarge }).click();
  const enlarged = lanes(page.getByRole("dialog"));
  await enlarged.press("End");
  await expect(enlarged).toHaveAttribute("aria-valuetext", "250 ms: get() resolved: api");
});

test("in Chinese, the viewer fits into 320 pixels, and axe finds nothing in it, narrow or wide", async ({
  page,
}) => {
  const said = traceMessages.zh;
  const { run, pane } = messages.zh.workspace;
  const enlargeButton = openerOf(page, "zh");
  const dock = dockOf(page, "zh");
  await page.setViewportSize({ width: 320, height: 800 });
  await write(page, "zh");
  await page.getByRole("button", { name: run.run, exact: true }).click();
  await enlargeButton.click();
  await expect(lanes(dock, "zh")).toBeVisible();
  await dock.getByRole("button", { name: said.maximize }).click();
  await expect(dock.getByRole("button", { name: said.zoom.fit })).toBeVisible();
  expect(await listOverflowing(dock)).toEqual([]);
  await expectAccessible(page);
  await page.keyboard.press("Escape");

  await page.setViewportSize({ width: 1440, height: 900 });
  await expect(page.getByRole("tab", { name: pane.editor, exact: true })).toHaveCount(0);
  await enlargeButton.click();
  await dock.getByRole("button", { name: said.maximize }).click();
  await dock.getByRole("button", { name: said.filter.button }).click();
  for (const summary of [said.legend.title, said.keys.title])
    await dock.getByText(summary, { exact: true }).click();
  await expectAccessibleIn(page, "dark");
  await dock.getByRole("radio", { name: said.table }).check();
  await expectAccessible(dock);
});
