import path from "node:path";
import { expect, test } from "@playwright/test";
import workqueue from "@/labs/workqueue/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { messages } from "@/lib/i18n/messages";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { mistakeText, applyMutant } from "@/lib/grader/mutant";
import { labSources } from "@/lib/lab-folder/sources";
import { expectAccessible } from "./helpers/axe";
import { button } from "./helpers/controls";
import { preferPlainEditor } from "./helpers/plain-editor";

const { solution, starter, mutants } = labSources(
  path.join(import.meta.dirname, "..", "..", "labs", "workqueue"),
  workqueue,
);
const mutant = mutants.find(({ name }) => name === "no-dedup")!;

test.use({ viewport: { width: 1366, height: 768 } });

test("a student reads a failed test, takes a hint, and reruns part of the lab without changing progress", async ({
  page,
}) => {
  const { debug, dock, pane, run } = messages.zh.workspace;
  const write = (files: SourceFiles) =>
    page.getByRole("textbox", { name: "queue.ts" }).fill(files["queue.ts"] ?? "");
  const dedup = page.locator('[data-test="queue.dedup"]');
  const partial = page.locator("[data-partial-run]");
  const details = page.getByRole("region", { name: pane.dock });
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));
  await preferPlainEditor(page);
  await page.goto("/zh/labs/workqueue");
  await write(applyMutant(solution, mutant));
  expect(fetched.filter((url) => /\.(tests|mistakes)\.json/.test(url))).toEqual([]);
  await button(page, run.run).click();

  await dedup.getByText(debug.hint).click();
  await expect(dedup).toContainText(mistakeText(mutant).zh.replaceAll("`", ""));
  await expectAccessible(dedup);

  await dedup.getByRole("button", { name: dock.source }).click();
  await expect(details.locator("[aria-current]")).toContainText(".toBe(");
  await details.getByRole("button", { name: /调用位置 behaviours\/queue\.ts/ }).click();
  await expect(details.locator("[aria-current]")).toContainText("scene.expectLen(2,");
  await expect(details.locator("[aria-current]")).toBeInViewport();
  await expectAccessible(details);
  await page.keyboard.press("Escape");

  await dedup.getByRole("button", { name: dock.trace }).click();
  await expect(details.getByRole("heading").first()).toContainText("只排一次队");
  // The trace hides the results, so it repeats the failure.
  await expect(details.getByRole("definition").first()).toHaveText("2");
  await page.keyboard.press("Escape");

  await test.step("a partial pass finishes no stage", async () => {
    await write(solution);
    await button(page, debug.onlyStage).first().click();
    await expect(partial.locator('[data-test="queue.dedup"][data-status="passed"]')).toBeVisible();
    await expect(partial.locator('[data-status="failed"]')).toHaveCount(0);
    await expectAccessible(page.locator("#workspace-results"));
    await button(page, debug.back).click();
    await expect(dedup).toHaveAttribute("data-status", "failed");
  });

  await test.step("a partial failure takes no stage back, also after a reload", async () => {
    await dedup.getByRole("button", { name: debug.onlyTest }).click();
    await expect(partial.locator("[data-test]")).toHaveCount(1);
    await button(page, run.run).click();
    await expect(partial).toBeHidden();
    await expect(page.locator('[data-state="done"]', { has: dedup })).toBeVisible();
    await expect(dedup).toHaveAttribute("data-status", "passed");
    await write(starter);
    await page.locator("details", { has: dedup }).locator("summary").first().click();
    await dedup.getByRole("button", { name: debug.onlyTest }).click();
    await expect(dedup).toHaveAttribute("data-status", "failed");
    await page.reload();
    await expect(dedup).toHaveAttribute("data-status", "passed");
  });
});

test("a pod runs in the kubelet lab before any stage is written, and no test passes for it", async ({
  page,
}) => {
  const { debug, run } = messages.en.workspace;
  const first = page.locator('[data-test="restarts.policy"]');
  await preferPlainEditor(page);
  await page.goto("/en/labs/kubelet");
  await expect(page.getByRole("textbox", { name: "restarts.ts" })).toBeVisible();
  await button(page, run.run).click();
  await button(page, "Watch a pod run").click();
  const dialog = page.getByRole("dialog");
  await expect(dialog).toContainText(debug.previewNone);
  await expect(dialog.getByRole("slider", { name: traceMessages.en.lanesLabel })).toBeVisible();
  await expect(dialog).not.toContainText(debug.previewError);
  await expectAccessible(dialog);
  await page.keyboard.press("Escape");
  await expect(first).toHaveAttribute("data-status", "failed");
});
