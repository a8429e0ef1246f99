/** A part that cannot be loaded, or that throws, says so in its own place, and comes back. */
import path from "node:path";
import { expect, type Page, test } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as failure from "@/lib/i18n/messages/part-failure";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { manifestOf, paste } from "./helpers/lab";
import { comeBackOnline } from "./helpers/online";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";
import { pauseCluster, runCommand, screenOf } from "./helpers/terminal";

const { workspace } = messages.en;
const notLoaded = (page: Page, locale: Locale = "en") => page.getByText(failure[locale].notLoaded);
const lanes = (page: Page) => page.locator("[role=slider][data-compact]");

test("a lecture goes on without its late scripts, and loads them when the network is back", async ({
  page,
}) => {
  const address = "/zh/learn/typescript/present";
  const html = await (await page.request.get(address)).text();
  // The lecture requests its late scripts at once, because it prepares the lesson for printing.
  await page.route(
    ({ pathname }) => pathname.endsWith(".js") && !html.includes(path.posix.basename(pathname)),
    (route) => route.abort("internetdisconnected"),
  );
  await page.goto(address);
  const screen = page.locator("[data-screen]:not([hidden])");
  await hydrated(screen);
  while ((await screen.locator("[data-compare]").count()) === 0) {
    const before = (await screen.textContent())!;
    await page.keyboard.press("Shift+ArrowRight");
    await expect(screen).not.toHaveText(before);
  }
  await expect(screen).toContainText(failure.zh.notLoaded);
  await page.unrouteAll();
  await comeBackOnline(page);
  await expect(notLoaded(page, "zh")).toHaveCount(0);
  await expect(screen.locator("[data-compare] pre").first()).toBeVisible();
});

test("the cluster keeps its objects when the trace's script is missing", async ({ page }) => {
  const { trace } = consoleWords.en;
  await page.goto("/en/labs/cluster");
  await pauseCluster(page);
  await runCommand(page, "kubectl create configmap kept", "created");
  await page.route("**/_next/**/*.js", (route) => route.fulfill({ status: 404 }));
  await button(page, trace.open).click();
  await expect(notLoaded(page)).toBeVisible();
  await expectAccessibleInBothThemes(page);
  await page.unrouteAll();
  await button(page, failure.en.retry).click();
  await expect(lanes(page)).toBeVisible();
  await button(page, trace.close).click();
  await runCommand(page, "echo [$(kubectl get configmap kept -o name)]", "[configmap/kept]");
});

test("a lesson's figure loads when the network is back", async ({ page, context }) => {
  await page.goto("/en/learn/workqueue");
  const figure = page.locator("[data-figure]").last();
  await hydrated(figure);
  await context.setOffline(true);
  await figure.scrollIntoViewIfNeeded();
  await expect(figure).toContainText(failure.en.notLoaded);
  await context.setOffline(false);
  await expect(figure.locator("> [data-state=running]")).toBeVisible();
});

test("a lesson's cluster starts when its mission can be fetched again", async ({ page }) => {
  await page.route("**/mission.json", (route) => route.abort());
  await page.goto("/en/learn/capstone");
  const run = page.getByRole("button", { name: /^Run: / }).first();
  await hydrated(run);
  await run.click();
  await expect(notLoaded(page)).toBeVisible();
  await page.unrouteAll();
  await comeBackOnline(page);
  await expect(screenOf(page)).toContainText("guestbook created");
});

test("the full editor does not replace the plain one while the student is typing", async ({
  page,
}) => {
  const full = page.locator(".monaco-editor").first();
  const plain = page.locator("#workspace-editor textarea:visible");
  await page.route("**/monaco/**", (route) => route.abort());
  await page.goto("/en/labs/workqueue");
  await button(page, workspace.edit.retry).waitFor();
  await page.unrouteAll();
  await plain.fill("// typed");
  await comeBackOnline(page);
  await page.waitForFunction(() => "monaco" in window);
  await expect(plain).toBeFocused();
  await button(page, workspace.edit.retry).click();
  await expect(full).toContainText("typed");
});

test("a picture that throws leaves the failure's message and the editor", async ({ page }) => {
  await preferPlainEditor(page);
  await page.goto("/en/labs/raft-election");
  const editor = page.locator("#workspace-editor textarea:visible");
  // Only a failure with messages has lanes. These files receive a RequestVote, and don't reply.
  const { starter } = manifestOf("raft-election");
  const firstStub = /throw new Error\("not written.*/;
  for (const file of ["raft.ts", "handlers.ts"])
    await replaceFile(page, file, starter[file]!.replace(firstStub, ""));
  const repair = await page.evaluateHandle(() => {
    const { prototype } = CanvasRenderingContext2D;
    const { fillText } = prototype;
    prototype.fillText = () => {
      throw new Error("no canvas");
    };
    return () => (prototype.fillText = fillText);
  });
  await button(page, workspace.run.run).click();
  const failed = page.locator("[data-test] > details[open]");
  await expect(failed).toContainText(`${failure.en.crashed} Error: no canvas`);
  await expect(button(failed, workspace.dock.source)).toBeVisible();
  await expect(editor).toBeEditable();
  await repair.evaluate((call) => void call());
  await button(failed, failure.en.retry).click();
  await expect(lanes(page)).toBeVisible();
});

test("the full editor loads at a click or when the network is back, whichever of its files was missing", async ({
  page,
  context,
}) => {
  let missing = ["monaco.js", "monaco.css", "type-checker.js"];
  await context.route("**/monaco/**", (route) =>
    missing.some((file) => route.request().url().endsWith(file)) ? route.abort() : route.continue(),
  );
  const retry = button(page, workspace.edit.retry);
  await page.goto("/en/labs/workqueue");
  for (const tryAgain of [() => retry.click(), () => comeBackOnline(page)]) {
    await retry.waitFor();
    missing = missing.slice(1);
    await Promise.all([
      context.waitForEvent("requestfailed", (request) => request.url().endsWith(missing[0]!)),
      tryAgain(),
    ]);
  }
  await paste(page, "export const text: string = 1;\n");
  missing = [];
  await comeBackOnline(page);
  await page.getByRole("button", { name: /\d problem/ }).click();
  await expect(page.locator("#workspace-problem-list")).toContainText("is not assignable");
});
