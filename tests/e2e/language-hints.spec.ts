import { expect, test, type Locator, type Page } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import type { MonacoApi } from "@/lib/ui/workspace/editor/themes";
import { expectAccessible } from "./helpers/axe";
import { preferPlainEditor } from "./helpers/plain-editor";

type WithMonaco = typeof window & { monaco: MonacoApi };

const run = (page: Page, locale: "en" | "zh" = "en") =>
  page.getByRole("button", { name: messages[locale].workspace.run.run, exact: true }).click();

async function replace(editor: Locator, before: string, after: string): Promise<void> {
  await expect(editor).toBeEditable();
  await editor.fill((await editor.inputValue()).replace(before, () => after));
}

/** Types what the first piece of advice says, in place of the code that it quotes. */
async function follow(advice: Locator, editor: Locator, found: string): Promise<void> {
  await expect(advice.locator('[data-part="found"]').first()).toHaveText(found);
  await replace(editor, found, await advice.locator('[data-part="write"]').first().innerText());
}

test("a Python programmer follows the advice from the first line to a working loop", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto("/en/learn/why-kubernetes");
  const opening = page.getByRole("region", { name: messages.en.lesson.opening.label });
  const editor = opening.getByRole("textbox");
  const advice = opening.getByRole("alert");

  await test.step("an unknown name is answered, with a link to the primer", async () => {
    await replace(editor, "= 0;", "= max(0, desired - len(actual));");
    await run(page);
    await expect(advice).toContainText(
      "Write Math.max(0, desired - actual.length) instead of max(0, desired - len(actual)).",
    );
    await expect(advice).not.toContainText("misspelled");
    await expect(advice.getByRole("link")).toHaveAttribute("href", "/en/learn/typescript#values");
    await expectAccessible(page);
    await follow(advice, editor, "max(0, desired - len(actual))");
  });

  await test.step("valid code with another meaning is named beside the failure", async () => {
    await replace(editor, "= [];", "= actual.length > desired ? [actual[-1]] : [];");
    await run(page);
    await expect(opening.locator('[data-test="missing.one"]')).toHaveAttribute(
      "data-status",
      "passed",
    );
    await expect(advice).toContainText(/may be the cause.*actual\.at\(-1\)/);
  });

  await test.step("a syntax error is answered, and the stage passes", async () => {
    await replace(editor, "actual.length > desired ? [actual[-1]] : []", "actual[desired:]");
    await run(page);
    await follow(advice, editor, "actual[desired:]");
    await run(page);
    // The main button becomes this link a moment after the pass.
    await expect(opening.locator('a[href$="#lesson-text"]')).toBeVisible();
    await opening.getByRole("link", { name: "Continue in the lab" }).click();
  });

  const problems = page.locator("#workspace-problem-list li");
  await test.step("the full editor lists the habits and nothing else", async () => {
    await expect(page.locator(".monaco-editor .view-lines")).toContainText("carry out the plan");
    await page.evaluate((python) => {
      const { editor: all, Uri } = (window as WithMonaco).monaco;
      const model = all.getModel(Uri.parse("file:///controller.ts"));
      model?.setValue(model.getValue().replace("// Stage 2: carry out the plan.", python));
    }, ["for _ in range(plan.create):", "    await pods.create(newPod(web))", "  for name in plan.delete:", "    await pods.delete(name)"].join("\n"));
    await run(page);
    await expect(page.locator("#workspace-results [data-habits]")).toContainText(
      "Write for (let i = 0; i < plan.create; i++) { instead of for _ in range(plan.create):",
    );
    await page.locator("#workspace-problems").click();
    await expect(problems).toHaveText([/for \(let i = 0/, /for \(const name of plan.delete\)/]);
    await expectAccessible(page, ["wcag2a", "wcag2aa"]);
  });

  await test.step("two quick fixes make the stage pass", async () => {
    for (const left of [1, 0]) {
      await problems.first().getByRole("button").click();
      await page.keyboard.press("ControlOrMeta+.");
      await expect(page.locator(".action-widget .focused")).toContainText("Change to for (");
      await page.keyboard.press("Enter");
      await expect(problems).toHaveCount(left);
    }
    await run(page);
    await expect(
      page.getByRole("heading", { name: "Complete: A working control loop" }),
    ).toBeVisible();
  });
});

test("a Go programmer gets advice in Chinese in the plain editor", async ({ page }) => {
  await preferPlainEditor(page);
  await page.goto("/zh/labs/reconcile-loop");
  const editor = page.getByRole("textbox", { name: "reconcile.ts" });
  await replace(editor, "const missing = 0;", "missing := desired - len(actual)");
  await page.locator("#workspace-problems").click();
  await expect(page.locator("#workspace-problem-list li")).toHaveText([
    /请把“missing :=”改成“const missing =”。/,
    /请把“len\(actual\)”改成“actual.length”。/,
  ]);

  const advice = page.locator("#workspace-results [data-habits]");
  for (const found of ["missing :=", "len(actual)"]) {
    await run(page, "zh");
    await follow(advice, editor, found);
  }
  await run(page, "zh");
  await expect(page.locator('[data-test="missing.one"]')).toHaveAttribute("data-status", "passed");
});
