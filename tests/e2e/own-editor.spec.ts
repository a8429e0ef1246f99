import { execSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import * as terminal from "@/lib/i18n/messages/terminal";
import { expectAccessible } from "./helpers/axe";
import { startCommand, stopCommands } from "./helpers/command";
import { button } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { chooseTool, referenceOf, stageMenu } from "./helpers/lab";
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
  const type = (line: string, where = "."): string => {
    const options = { cwd: path.join(folder, where), shell: true, input: token };
    const { stdout, stderr } = spawnSync(line, {
      ...options,
      env: { ...process.env, LC_ALL: "C", ...env },
    });
    return `${stdout}${stderr}`;
  };
  expect(type(await steps.getByText(/ login http/).innerText())).toContain("Signed in");
  expect(type("npm run get workqueue")).toContain("INSTRUCTIONS.md");
  expect(type("npm test", "workqueue")).toMatch(/not written yet[^]*The test starts at .*\.ts:\d+/);

  const queueFile = path.join(folder, "workqueue/queue.ts");
  const editor = page.getByRole("textbox", { name: "queue.ts" });
  await test.step("get brings an edit from the browser", async () => {
    await page.goto("/en/labs/workqueue");
    const saved = page.waitForResponse((response) => response.request().method() === "PUT");
    await editor.fill(`// From the browser.\n${await editor.inputValue()}`);
    await button(page, messages.en.workspace.run.run).click();
    await saved;
    await expect(page.locator("#workspace-results")).toContainText("not written yet");
    expect(type("npm run get", "workqueue")).toContain("Your code is from the draft");
    expect(readFileSync(queueFile, "utf8")).toContain("// From the browser.");
  });

  writeFileSync(queueFile, referenceOf("workqueue")["queue.ts"]!);
  // The exit code is about the whole lab, and the text is about the assignment.
  await run("test", "workqueue").ends(1, "Stages 4–5 pass.");
  await run("submit", "workqueue").ends(1, "Stages 4–5 verified, 5 of 5 points.");
  await run("status").ends(0, "(5 of 11 stages)");

  await test.step("the page opens on the submitted code, its grade and the next stage", async () => {
    await page.reload();
    await expect(stageMenu(page)).toContainText("Stage 6");
    await expect(page.locator("#workspace-results")).toContainText("Stages 4–5 verified");
    await expect(page.locator("#workspace-results")).not.toContainText("not written yet");
    await page.getByRole("tab", { name: "queue.ts" }).click();
    await expect(editor).toHaveValue(readFileSync(queueFile, "utf8"));
  });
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
