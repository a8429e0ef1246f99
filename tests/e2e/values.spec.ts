import { expect, type Locator, type Page, test } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { en, zh } from "@/lib/i18n/messages/values";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { manifestOf, paste, referenceOf } from "./helpers/lab";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";
import { findRanMarks, openValuesOfStage } from "./helpers/values";
import { withoutTypeChecker } from "./helpers/without-typescript";

const wrong = `export function reconcile(desired: number, actual: string[]) {
  const plan = { create: 0, delete: [] as string[] };
  for (let i = 0; i < 600; i++) {
    plan.create += 1;
  }
  if (desired < 0) {
    throw new Error("negative");
  }
  console.log("pod", { spec: { containers: [{ resources: { requests: { cpu: "250m" } } }] } });
  return plan;
}
`;

const findVisit = (page: Page, number: number): Locator => page.locator(`[data-visit="${number}"]`);
const findNumber = (page: Page, line: number): Locator =>
  page.locator(`#workspace-editor :is([data-line="${line}"], .line-numbers:text-is("${line}"))`);

/** Starts from the values of the line in the loop. */
async function browseVisits(page: Page): Promise<void> {
  const view = page.locator("[data-values]");

  await test.step("any visit can be opened", async () => {
    await expect(view).toContainText(en.leftOut(1150));
    await button(view, en.showNext(25)).click();
    await expect(findVisit(page, 26)).toBeFocused();
    await button(view, en.showPrevious(25)).click();
    await expect(findVisit(page, 1175)).toBeFocused();
    await view.getByRole("textbox", { name: en.visitNumber }).fill("600");
    await page.keyboard.press("Enter");
    await expect(findVisit(page, 600)).toContainText("plan.create = 599 → 600");
    await expect(findVisit(page, 600)).toBeFocused();
    await expect(page.locator("[data-visit]")).toHaveCount(125);
  });

  await test.step("the failure stays in view with three visits", async () => {
    const failure = page.getByRole("group", {
      name: messages.en.grading.failure.assertion.title,
    });
    for (const part of [failure, ...[600, 601, 602].map((number) => findVisit(page, number))])
      await expect(part).toBeInViewport({ ratio: 0.99 });
  });

  await test.step("a loop counts its iterations, and its condition apart from them", async () => {
    await findNumber(page, 3).click();
    await expect(view.getByRole("status")).toHaveText(en.ran(1200));
    await button(view, `${en.condition} ${en.partChecked(1202)}`).click();
    await button(view, en.toLast).click();
    await expect(findVisit(page, 1202)).toContainText("condition false");
    await expect(findVisit(page, 1202)).toBeFocused();
  });
}

test.use({ viewport: { width: 1366, height: 650 }, hasTouch: true });

for (const editor of ["full", "plain"]) {
  test(`a student goes from a failure to a line's values in the ${editor} editor`, async ({
    page,
  }) => {
    const view = page.locator("[data-values]");
    const write = (text: string): Promise<void> =>
      editor === "full"
        ? paste(page, text)
        : page.getByRole("textbox", { name: "reconcile.ts" }).fill(text);
    await (editor === "plain" ? preferPlainEditor(page) : withoutTypeChecker(page));
    await page.goto("/en/labs/reconcile-loop");
    await write(wrong);
    await page.keyboard.press("ControlOrMeta+Enter");

    await test.step("the failure marks the code, and its console unfolds", async () => {
      await expect(page.locator("#workspace-editor [class*=unreached]")).toHaveCount(1);
      const printed = page.getByRole("figure", { name: en.console }).getByRole("listitem").first();
      await expect(button(printed, "reconcile.ts:9")).toBeVisible();
      await printed.locator("summary").click();
      await expect(printed.getByText('cpu: "250m"', { exact: true })).toBeVisible();
    });

    await test.step("the values open on the last line that ran", async () => {
      await button(page, en.seeValues).click();
      await expect(findVisit(page, 1)).toContainText("returned { create: 600, delete: [] }");
    });

    await test.step("a tap and a click pick a line", async () => {
      await findNumber(page, 7).tap();
      await expect(view).toContainText(en.neverRan);
      await findNumber(page, 4).click();
      await expect(findVisit(page, 3)).toContainText("plan.create = 2 → 3");
      await button(findVisit(page, 3), en.others).click();
      await expect(findVisit(page, 3)).toContainText("plan = { create: 2, delete: [] }");
      if (editor === "plain") await expectAccessibleInBothThemes(page);
    });

    // The list of visits is the same beside both editors.
    if (editor === "plain") await browseVisits(page);

    await test.step("the keyboard opens them, and they follow the cursor", async () => {
      await page.keyboard.press("Escape");
      await expect(view).toHaveCount(0);
      const code = page.getByRole("textbox", { name: "reconcile.ts" });
      await code.press("ControlOrMeta+Home");
      await page.keyboard.press("Shift+Alt+V");
      await expect(findVisit(page, 1)).toContainText("desired =");
      await code.press("ArrowDown");
      await expect(findVisit(page, 1)).toContainText("plan = { create: 0, delete: [] }");
    });

    await test.step("an edit outdates them", async () => {
      await write(wrong.replace("return plan;", "for (let n = 0; ; ) n += 2;"));
      await expect(view).toContainText(en.stale);
      await expect(findRanMarks(page)).toHaveCount(0);
    });

    if (editor === "plain") {
      await test.step("an endless loop has a console and values too", async () => {
        await button(view, en.runAgain).click();
        const stop = page.locator("[data-kind=time]");
        await expect(button(stop, "reconcile.ts:9")).toBeVisible();
        await button(stop, en.seeValues).click();
        await expect(view).toContainText(/Ran [\d,]{7,} times/);
        await expect(page.locator("[data-visit]").last()).toContainText(/n = \d{7}/);
      });
    }
  });
}

test("a student follows one Raft server from line to line", async ({ page }) => {
  const view = page.locator("[data-values]");
  const visits = view.locator("[data-visit]");
  const filter = view.getByRole("combobox", { name: en.process });
  await preferPlainEditor(page);
  await page.goto("/en/labs/raft-election");
  for (const [file, text] of Object.entries(referenceOf("raft-election")))
    await replaceFile(page, file, text);
  await page.keyboard.press("ControlOrMeta+Enter");
  await page.getByText(messages.en.workspace.results.allPassed, { exact: true }).waitFor();
  await openValuesOfStage(page, manifestOf("raft-election").groups.length - 1);
  await view.getByRole("button", { name: /of your functions ran/ }).click();
  await button(view, "handleAppendEntries").click();

  await filter.selectOption({ label: "n2" });
  await expect(view.getByRole("status")).toHaveText(/^[\d,]+ of [\d,]+ visits$/);
  await button(view, en.toLast).click();
  await expect(visits.last()).toBeFocused();
  await expect(visits.filter({ hasNotText: "· n2" })).toHaveCount(0);
  await button(view, en.next).click();
  await expect(visits.first()).toContainText("· n2");
  await expect(visits.filter({ hasNotText: "· n2" })).toHaveCount(0);

  await view.getByRole("textbox", { name: en.visitNumber }).fill("40");
  await button(view, en.toVisit).click();
  await expect(findVisit(page, 40)).toBeFocused();
  await expect(filter.locator(":checked")).toHaveText(en.allProcesses);
});

test("a phone shows the values of a tapped line", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("/zh/labs/reconcile-loop");
  const { pane, run } = messages.zh.workspace;
  const codeTab = page.getByRole("tab", { name: pane.editor, exact: true });
  await codeTab.tap();
  await page.getByRole("textbox", { name: "reconcile.ts" }).fill(wrong);
  await expect(page.getByRole("textbox", { name: "reconcile.ts" })).toHaveCSS("font-size", "16px");
  await button(page, run.run).tap();
  await button(page, zh.seeValues).waitFor();
  await codeTab.tap();
  await findNumber(page, 4).tap();
  await expect(findVisit(page, 1)).toBeInViewport();
  await button(page, zh.next).tap();
  await expect(findVisit(page, 1)).toContainText(`${zh.steps.decides} false`);
});

test("the exercises in lessons have the console and the values", async ({ page }) => {
  const exercises = {
    "why-kubernetes": wrong,
    typescript:
      "export function quorum(size: number) {\n  console.log({ size });\n  return 600;\n}",
  };
  for (const [lesson, text] of Object.entries(exercises)) {
    await page.goto(`/en/learn/${lesson}`);
    const code = page.locator("main textarea").first();
    await hydrated(code);
    await code.fill(text);
    await code.press("ControlOrMeta+Enter");
    await page.getByRole("figure", { name: en.console }).getByRole("button").first().click();
    await button(page, en.next).click();
    await expect(findVisit(page, 1)).toContainText(/returned.* 600/);
  }
});
