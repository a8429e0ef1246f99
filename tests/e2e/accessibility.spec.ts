/** The main journeys with a contrast theme, at 200% zoom and by keyboard alone, and the terminal on touch screens. Each leaves screenshots in its results folder. */
import { expect, test, type Locator, type Page } from "@playwright/test";
import { assignedWords } from "@/cluster/ui/assigned/words";
import { consoleWords } from "@/cluster/ui/common/words";
import { examWords } from "@/cluster/ui/exam/words";
import { finaleWords } from "@/cluster/ui/finale/words";
import { timelineWords } from "@/cluster/ui/timeline/words";
import { messages } from "@/lib/i18n/messages";
import { showFigure } from "@/scripts/dev-tools/show-figure";
import { button } from "./helpers/controls";
import { readLessonDaysAgo } from "./helpers/generated-question";
import { hydrated } from "./helpers/hydrated";
import { referenceOf } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { commandLine, runCommand, screenOf } from "./helpers/terminal";

/** The window of a 1366 by 768 laptop at 200%. */
const zoomed = { width: 683, height: 325 };
const mostTabs = 200;

async function tabTo(target: Locator, key = "Tab"): Promise<void> {
  await hydrated(target);
  for (let count = 0; count < mostTabs; count++) {
    if (await target.evaluate((element) => element === document.activeElement)) break;
    await target.page().keyboard.press(key);
  }
  await expect(target).toBeFocused();
}

async function activate(target: Locator, key = "Enter"): Promise<void> {
  await tabTo(target);
  await expect(target).toBeInViewport();
  await target.page().keyboard.press(key);
}

async function enterCommand(page: Page, line: string): Promise<void> {
  await page.keyboard.type(line);
  await page.keyboard.press("Enter");
}

/** Expects the page to fit the window's width, and each chosen or disabled control to stand out. */
async function expectReadable(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: test.info().outputPath(`${name}.png`), animations: "disabled" });
  const unmarked = await page.evaluate(() => {
    const plain = getComputedStyle(document.documentElement);
    const rgb = (color: string) => color.match(/\d+/g)?.slice(0, 3).join();
    const shown = (selector: string) =>
      [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
    const chosen = shown(
      "[aria-selected=true], [aria-pressed=true], [aria-current]:not([aria-current=false])",
    ).filter(
      (element) => rgb(getComputedStyle(element).backgroundColor) === rgb(plain.backgroundColor),
    );
    const disabled = shown("button[aria-disabled=true]").filter(
      (element) => getComputedStyle(element).color === plain.color,
    );
    return [...chosen, ...disabled].map((element) => element.ariaLabel ?? element.textContent);
  });
  expect.soft(unmarked, `${name}: controls that hide their state`).toEqual([]);
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  expect.soft(width, `${name}: the page's width`).toBeLessThanOrEqual(zoomed.width);
}

/** Leaves the focus in the command line. */
async function expectUsableTerminal(page: Page, name: string): Promise<void> {
  const input = commandLine(page);
  const screen = screenOf(page).filter({ visible: true });
  await tabTo(input);
  const pictures: Buffer[] = [];
  for (const text of ["WWWWWWW XXX MMMMM", "kubectl get nodes"]) {
    await page.keyboard.press("Control+u");
    await page.keyboard.type(text);
    await expect(input).toHaveValue(text);
    const box = (await input.boundingBox())!;
    const clip = { x: box.x + 12, y: box.y + 8, width: 100, height: 20 };
    pictures.push(await page.screenshot({ clip }));
  }
  expect.soft(pictures[0]!.equals(pictures[1]!), "two commands look the same").toBe(false);
  await page.keyboard.press("Enter");
  await expect(screen).toContainText("VERSION");
  await expectReadable(page, name);
  const rows = screen.locator("> div");
  expect(await rows.count()).toBeGreaterThanOrEqual(8);
  await expect(rows.nth(-8)).toBeInViewport();
  await expect(input).toBeInViewport();
  await expect(page.getByRole("group", { name: consoleWords.en.terminal.keyBar })).toHaveCount(0);
}

/** Goes to a past moment, and expects its floating details to be above the command line. */
async function stepBackToDetails(page: Page): Promise<Locator> {
  const previous = button(page, timelineWords.en.previous);
  const timeline = page.getByRole("region", { name: timelineWords.en.title });
  const details = timeline.getByText("kubectl get namespaces");
  await enterCommand(page, "kubectl get namespaces");
  await expect(screenOf(page)).toContainText("kube-system");
  await expect(previous).toBeEnabled();
  await activate(previous);
  await expect(details).toBeVisible();
  const box = (await details.boundingBox())!;
  expect.soft(box.y + box.height).toBeLessThan((await commandLine(page).boundingBox())!.y);
  return details;
}

test.describe("with a contrast theme, at 200% and by keyboard", () => {
  test.use({ viewport: zoomed, colorScheme: "dark", contextOptions: { forcedColors: "active" } });

  test("a student reads a lesson and makes a prediction", async ({ page }) => {
    await page.goto("/en/learn/workqueue");
    await activate(page.locator("article button[popovertarget]").first());
    await expect(page.locator(":popover-open")).toBeInViewport();
    await expectReadable(page, "term");
    await page.keyboard.press("Escape");
    const prediction = page.locator("[data-prediction]").first();
    await activate(prediction.getByRole("textbox"), "1");
    await page.keyboard.press("Enter");
    await expect(prediction.locator("[data-verdict]")).toBeFocused();
    await expect(prediction.getByRole("textbox")).toBeDisabled();
    await expectReadable(page, "prediction");
  });

  test("a student writes and runs a lab", async ({ page }) => {
    const { pane } = messages.en.workspace;
    const editor = page.getByRole("textbox", { name: "reconcile.ts" });
    await preferPlainEditor(page);
    await page.goto("/en/labs/reconcile-loop");
    await page.locator("#workspace-editor textarea").first().waitFor({ state: "attached" });
    await tabTo(page.getByRole("tab", { selected: true }).first());
    await expectReadable(page, "task");
    await tabTo(page.getByRole("tab", { name: pane.editor, exact: true }), "ArrowRight");
    await page.keyboard.press("Enter");
    await tabTo(editor);
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.insertText(referenceOf("reconcile-loop")["reconcile.ts"]!);
    await expectReadable(page, "editor");
    await page.keyboard.press("ControlOrMeta+Enter");
    await expect(page.locator("#workspace-results [data-state=done]").first()).toBeVisible();
    await expectReadable(page, "results");
  });

  test("a student uses the cluster", async ({ page }) => {
    await page.goto("/en/labs/cluster");
    await expectUsableTerminal(page, "cluster");
    await expect(button(page, timelineWords.en.next)).toBeVisible();

    const input = commandLine(page);
    const details = await stepBackToDetails(page);
    await expectReadable(page, "past");
    // A long command's rows reach the place of the moment's details.
    await input.fill(`echo ${"long ".repeat(40)}`);
    const { x, y } = (await details.boundingBox())!;
    const isOnTop = await input.evaluate(
      (element, point) => document.elementFromPoint(point.x, point.y) === element,
      { x: x + 5, y: y + 5 },
    );
    expect(isOnTop, "the command is on top of the details").toBe(true);
  });

  test("a student completes a mission", async ({ page }) => {
    const { missions } = consoleWords.en;
    await page.goto("/en/missions/deploy?seed=1");
    await expectUsableTerminal(page, "mission");
    await enterCommand(page, "kubectl apply -f guestbook.yaml; sleep 10");
    await enterCommand(page, "kubectl scale deploy guestbook --replicas=5");
    await enterCommand(page, "kubectl expose deploy guestbook --port=80 --target-port=8080");
    await enterCommand(page, "sleep 30");
    await expect(page.getByText(missions.passed)).toBeVisible();
    await expect(page.getByRole("region", { name: missions.debrief })).toBeVisible();
    await expect(screenOf(page)).toBeInViewport();
    await expectReadable(page, "debrief");
  });

  test("a student steps through the finale", async ({ page }) => {
    const title = page.locator("[aria-live] h2");
    const main = page.locator("[data-main]");
    await page.goto("/en/labs/cluster/finale");
    await expect(title).toHaveText(finaleWords.en.start.title(0, 5));
    await expect(main).not.toHaveAttribute("aria-busy");
    await activate(main);
    await expect(title).toContainText("admission chain");
    await expectReadable(page, "finale");
  });

  test("a student sits an exam", async ({ page }) => {
    const words = examWords.en;
    const tasks = page.getByRole("navigation", { name: words.tasks });
    const question = tasks.getByRole("button", { name: words.task(3) });
    await readLessonDaysAgo(page, "/en/learn/service");
    await page.goto("/en/missions");
    await activate(page.getByRole("link", { name: words.practice.invitation }));
    await activate(button(page, words.start));
    await expectUsableTerminal(page, "exam terminal");
    await expect(page.getByRole("timer", { name: assignedWords.en.timeLeft })).toBeInViewport();
    await tabTo(question, "Shift+Tab");
    await page.keyboard.press("Enter");
    // The exam may have drawn a numeric question. Space chooses an option, and a digit is a number.
    await activate(page.locator("fieldset input:visible").first(), "Space");
    await page.keyboard.press("1");
    await expect(question).toContainText(words.progress.done);
    await expectReadable(page, "exam question");
    await tabTo(button(page, words.handIn), "Shift+Tab");
    await page.keyboard.press("Enter");
    await activate(button(page, words.handInNow));
    await expect(page.getByText(words.handedIn)).toBeVisible();
  });
});

test("on paper, a lesson's listings and tables fit the page", async ({ page }) => {
  // A4 with margins of 1 cm is this wide.
  await page.setViewportSize({ width: 718, height: 1000 });
  await page.emulateMedia({ media: "print" });
  await page.goto("/en/learn/access-control");
  const boxes = page.locator("article :is(pre, div:has(> table))").filter({ visible: true });
  expect(await boxes.count()).toBeGreaterThan(5);
  const cut = await boxes.evaluateAll((all) =>
    all.filter((box) => box.scrollWidth > box.clientWidth).map((box) => box.textContent),
  );
  expect(cut).toEqual([]);
});

test("on paper, a figure keeps the parts of its picture that are buttons", async ({ page }) => {
  await page.goto("/en/learn/pod-diagnosis");
  const figure = page.locator('[data-figure="pod-doctor"]');
  await showFigure(figure);
  await page.emulateMedia({ media: "print" });
  await expect(figure.locator("[data-picture] button").first()).toBeVisible();
});

test("a reader view has whole sentences and a prediction's choices, and no labels of pictures", async ({
  page,
}) => {
  await page.goto("/en/learn/workqueue");
  // These are the elements that Firefox's reader view drops.
  const text = await page.locator("article").evaluate((article) => {
    const copy = article.cloneNode(true) as HTMLElement;
    const dropped = "button, form, fieldset, aside, [hidden], [aria-hidden=true]";
    for (const element of copy.querySelectorAll(dropped)) element.remove();
    return copy.textContent;
  });
  expect.soft(text).toMatch(/You have written a controller(?! A program)/);
  expect.soft(text).toContain("YesNo");
  expect.soft(text).not.toContain("add(key)work queue");
});

test.describe("on a touch screen", () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test("a long command leaves a phone's key bar and timeline in view, and a tablet shows a past moment's details", async ({
    page,
  }) => {
    const keyBar = page.getByRole("group", { name: consoleWords.en.terminal.keyBar });
    const timeline = page.getByRole("region", { name: timelineWords.en.title });
    await page.goto("/en/labs/cluster");
    await expect(keyBar).toBeVisible();
    await commandLine(page).fill(`echo ${"long ".repeat(40)}`);
    await page.screenshot({ path: test.info().outputPath("long command.png") });
    await expect(timeline).toBeInViewport({ ratio: 0.99 });
    const keys = (await keyBar.boundingBox())!;
    const input = (await commandLine(page).boundingBox())!;
    expect(input.y + input.height).toBeLessThanOrEqual(keys.y + 1);
    expect(keys.y + keys.height).toBeLessThanOrEqual((await timeline.boundingBox())!.y + 1);

    await page.setViewportSize({ width: 1024, height: 768 });
    await runCommand(page, "kubectl get nodes", "VERSION");
    await stepBackToDetails(page);
    await page.screenshot({ path: test.info().outputPath("tablet.png") });
  });
});
