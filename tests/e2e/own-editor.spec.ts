import { execSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import * as terminal from "@/lib/i18n/messages/terminal";
import { expectAccessible } from "./helpers/axe";
import { startCommand, stopCommands } from "./helpers/command";
import { button } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { chooseTool, referenceOf } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";

const words = terminal.en.settings;
let folder: string;

test.beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), "own editor "));
});
test.afterAll(() => {
  stopCommands();
  rmSync(folder, { recursive: true, force: true });
});

test("a student gets from a lab's menu to a pass from their own editor, with only the site", async ({
  classroom,
  newPage,
  baseURL,
}) => {
  await classroom.act("assign", { item: "stage:workqueue:shutdown", points: 5 });
  const page = await newPage();
  await classroom.enroll(page.request, "Ada");
  await preferPlainEditor(page);
  await page.goto("/en/labs/workqueue");
  await page.getByRole("textbox", { name: "queue.ts" }).waitFor();
  await chooseTool(page, messages.en.workspace.tools.ownEditor);
  const steps = page.getByRole("region", { name: words.title });
  await expect(steps).toContainText("npm run get workqueue");

  const downloading = page.waitForEvent("download");
  await steps.getByRole("link", { name: words.download }).click();
  const download = await downloading;
  await download.saveAs(path.join(folder, download.suggestedFilename()));
  const install = await steps.getByText(/^npm install/).innerText();
  execSync(`${install} --offline --no-audit --prefix .`, { cwd: folder });
  await button(page, words.create).click();
  const token = await steps.getByRole("textbox", { name: words.token }).inputValue();
  await expectAccessible(page);

  const program = path.join(folder, "node_modules/reconcile/scripts/reconcile.mjs");
  const env = { XDG_CONFIG_HOME: folder, APPDATA: folder, XDG_CACHE_HOME: folder };
  const run = (...args: string[]) => startCommand(program, args, folder, env, token);
  await run("get", "workqueue").ends(2, "not signed in");
  await run("cluster").ends(2, "npm run login");
  await run("login", baseURL!).ends(0, "Signed in");
  await run("get", "workqueue").ends(0, "INSTRUCTIONS.md");
  await run("test", "workqueue").ends(1, "not written yet");
  writeFileSync(path.join(folder, "workqueue/queue.ts"), referenceOf("workqueue")["queue.ts"]!);
  // The exit code is about the whole lab, and the text is about the assignment.
  await run("test", "workqueue").ends(1, "Stages 4–5 pass.");
  await run("submit", "workqueue").ends(1, "Stages 4–5 verified, 5 of 5 points.");
  await run("status").ends(0, "(5 of 11 stages)");
  for (const [file, text] of Object.entries(referenceOf("workqueue")))
    writeFileSync(path.join(folder, "workqueue", file), text);
  expect(await run("submit", "workqueue").ends(0, "Submitted")).toMatch(/Next .*\n +http/);
  await run("status").ends(0, "✓ workqueue");
});

test("a guest finds the commands, and is told what needs an account", async ({ page, baseURL }) => {
  await page.goto("/en/settings?lab=workqueue#terminal");
  const steps = page.getByRole("region", { name: words.title });
  await expect(steps).toContainText(`reconcile login ${baseURL}`);
  await expect(steps).toContainText(words.needsAccount);

  const downloading = page.waitForEvent("download");
  await steps.getByRole("link", { name: words.download }).click();
  expect(await (await downloading).failure()).toBeNull();
  await expectAccessible(page);
});
