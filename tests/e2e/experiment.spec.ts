import { expect, test } from "@playwright/test";
import { experiment } from "@/labs/raft-election/experiment";
import { messages } from "@/lib/i18n/messages";
import { storyMessages } from "@/lib/i18n/messages/trace-story";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { referenceOf, showTab } from "./helpers/lab";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";

const words = messages.en.workspace;

test.use({ viewport: { width: 1366, height: 650 } });

test("a guest deletes a line of their Raft, sees the crash, and gets their code back", async ({
  page,
}) => {
  const reference = referenceOf("raft-election");
  const passing = reference["hard_state.ts"]!;
  await preferPlainEditor(page);
  await page.goto("/en/labs/raft-election");
  for (const [file, text] of Object.entries(reference)) await replaceFile(page, file, text);
  await button(page, words.run.run).click();
  await button(page, words.experiment.name).click();
  await expect(button(page, words.experiment.start)).toBeDisabled();
  await page.getByRole("radio", { name: experiment.options[0]!.en }).check();
  await expectAccessibleInBothThemes(page);
  await button(page, words.experiment.start).click();

  const editor = page.getByRole("textbox", { name: "hard_state.ts" });
  await editor.fill(passing.replace("this.#disk.sync();", ""));
  await button(page, words.run.run).click();
  await expect(page.getByText(words.experiment.wrong)).toBeInViewport();
  const failure = page.locator("[data-test]").first();
  await expect(failure).toHaveAttribute("data-test", "cluster.schedules");
  await expect(page.getByText(words.stage.broken)).toHaveCount(0);
  await expect(failure).toContainText("voted twice");
  const story = failure.getByRole("list", { name: storyMessages.en.title });
  await expect(story).toContainText(/votes for[^]*crashes[^]*restarts[^]*votes for/);
  await expectAccessibleInBothThemes(page);

  await page.reload();
  await showTab(page, words.guide.task);
  await expect(page.locator("nav :is([data-done], [data-failing])")).toHaveCount(9);
  await button(page, words.experiment.restore).click();
  await expect(editor).toHaveValue(passing);
  await expect(page.locator("body")).not.toBeFocused();
  await expect(page.getByRole("heading", { name: words.passed.title })).toBeVisible();
  await expect(button(page, words.experiment.restore)).toHaveCount(0);

  await page.keyboard.press("ControlOrMeta+z");
  await expect(editor).not.toHaveValue(passing);
  await expect(button(page, words.experiment.restore)).toBeVisible();
});
