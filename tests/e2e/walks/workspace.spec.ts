import path from "node:path";
import { expect } from "@playwright/test";
import { sameFiles } from "@/lib/contract/report";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { labIds } from "@/lib/lab-folder/sources";
import { root } from "@/scripts/launcher/root.mjs";
import { createAccount } from "../helpers/api";
import { button } from "../helpers/controls";
import { test } from "../helpers/fixtures";
import { manifestOf } from "../helpers/lab";
import { preferPlainEditor } from "../helpers/plain-editor";
import { inspectLine } from "./inspect-line";
import { LabWalker } from "./lab-walker";
import { programOf } from "./programs";
import { stepThrough } from "./trace";
import { type Actions, chosenWalks, pick, pickVisible, walk } from "./walk";

const laptop = { width: 1366, height: 650 };
const windows = [
  laptop,
  { width: 1440, height: 900 },
  { width: 1920, height: 1080 },
  { width: 390, height: 844 },
];

async function edit(student: LabWalker, choice: number): Promise<string> {
  const { name, files } = (student.program = programOf(student.lab, choice, student.program));
  await student.write(files);
  return name;
}

/** Waits for the pictures of the open failures, as a student who reads them would. */
async function waitForPictures({ page, words }: LabWalker): Promise<void> {
  await expect(page.getByText(words.trace.loading)).toHaveCount(0);
}

async function run(student: LabWalker): Promise<void> {
  await student.run();
  // The server's verdict on the same code may overrule the run.
  if (!sameFiles(student.submitted, student.files))
    await expect(shownSource(student, "showServer")).toHaveCount(0);
  await waitForPictures(student);
}

const shownSource = ({ results, words }: LabWalker, source: "showHere" | "showServer") =>
  results.locator("header [aria-pressed=true]", { hasText: words.results[source] });

/** After a reload, the page must prefer the results of the code in the editor. */
async function reopened(student: LabWalker): Promise<void> {
  await student.waitForEditor();
  const { ran, submitted, files } = student;
  if (!ran || !submitted || sameFiles(ran, submitted)) return;
  if (sameFiles(ran, files)) await expect(shownSource(student, "showHere")).toBeAttached();
  if (sameFiles(submitted, files)) await expect(shownSource(student, "showServer")).toBeAttached();
}

async function openTrace(student: LabWalker, choice: number): Promise<string | false> {
  const { page, results, words } = student;
  if (!student.ran) return false;
  await student.show("results");
  const failure = await pickVisible(results.locator("li[data-status=failed] > details"), choice);
  if (!failure) return false;
  if ((await failure.getAttribute("open")) === null) await failure.locator("> summary").click();
  await failure.locator("> div").waitFor();
  const opener = button(failure, choice % 5 ? words.dock.trace : words.dock.source);
  if (await opener.isVisible()) await opener.click();
  await waitForPictures(student);
  const lanes = await pickVisible(page.locator("[role=slider][data-compact]"), choice);
  const id = await results.locator("li:has(> details[open])").last().getAttribute("data-test");
  return `${id} ${lanes ? await stepThrough(lanes, choice) : ""}`;
}

async function restore(student: LabWalker, choice: number): Promise<false | void> {
  const { page, words } = student;
  await button(page, words.tools.more).click();
  await page.getByRole("menuitem", { name: words.tools.history }).click();
  const dialog = page.getByRole("dialog", { name: words.history.title });
  await dialog.locator("fieldset").or(dialog.getByText(words.history.none)).waitFor();
  await (await pickVisible(dialog.getByRole("checkbox"), 0))?.check();
  const version = await pickVisible(dialog.getByRole("radio"), choice);
  await version?.check();
  await button(dialog, version ? words.history.restoreAll : words.close).click();
  await expect(dialog).toHaveCount(0);
  if (!version) return false;
  // A hidden text area gets the new text only when it is shown.
  for (const file of Object.keys(student.files)) await student.openFile(file);
  const restored = await student.read();
  expect(sameFiles(restored, student.files), "the version equals the code").toBe(false);
  expect(Object.values(restored).filter((text) => !student.texts.has(text))).toEqual([]);
  student.typed = restored;
}

async function submit(student: LabWalker): Promise<void> {
  const { page, results, words } = student;
  const sent = page.waitForResponse(
    (response) =>
      response.request().method() === "POST" && response.url().endsWith("/api/submissions"),
  );
  await button(page, words.submit.submit).first().click();
  expect((await sent).ok()).toBe(true);
  await results.getByRole("link", { name: words.submit.progressLink }).first().waitFor();
  student.submitted = student.files;
  await expect(shownSource(student, "showHere")).toHaveCount(0);
}

const actions: Actions<LabWalker> = {
  edit: [1, edit],
  run: [1, run],
  "edit and run": [
    9,
    async (student, choice) => {
      const name = await edit(student, choice);
      await run(student);
      return name;
    },
  ],
  "run and stop": [1, (student) => student.run(true)],
  "open a trace": [4, openTrace],
  "inspect a line": [5, inspectLine],
  "restore a version": [1, restore],
  submit: [1, submit],
  "change the stage": [
    1,
    async (student, choice) => {
      await student.show("instructions");
      const stages = student.page.getByRole("navigation", { name: student.words.stage.all });
      // A task with one page has no buttons.
      const opener = await pickVisible(stages.getByRole("button"), choice);
      const isMenu = Boolean(await opener?.getAttribute("aria-haspopup"));
      await opener?.click();
      if (!isMenu) return;
      const items = student.page.getByRole("menuitem");
      await items.first().waitFor();
      await (await pickVisible(items, Math.floor(choice / 2)))?.click();
    },
  ],
  "change the file": [
    1,
    (student, choice) => student.openFile(pick(student.lab.files, choice).path),
  ],
  "change the language": [
    1,
    async (student) => {
      student.locale = student.locale === "en" ? "zh" : "en";
      // On a phone, the link is in a closed menu.
      await student.page.locator("a[hreflang]").first().dispatchEvent("click");
      await student.page.waitForURL(new RegExp(`/${student.locale}/labs/`));
      await reopened(student);
    },
  ],
  resize: [
    1,
    async ({ page }, choice) => {
      const size = pick(windows, choice);
      await page.setViewportSize(size);
      const tabs = page.locator("[role=tabpanel] #workspace-editor");
      await expect(tabs).toHaveCount(size.width < laptop.width ? 1 : 0);
      return `${size.width} px`;
    },
  ],
  reload: [
    1,
    async (student) => {
      await student.page.reload();
      await reopened(student);
    },
  ],
};

const fixed = { informer: 1, workqueue: 3 };

for (const [id, seed] of chosenWalks(fixed, labIds(root))) {
  test(`a random walk through the lab ${id}, seed ${seed}`, async ({ newPage }) => {
    const lab = manifestOf(id);
    const grader = new TrustedGrader(lab, path.join(root, "build"));
    // The full editor takes much longer to load, so only every third seed uses it, for fewer steps.
    const isPlain = seed % 3 !== 0;
    await walk({
      seed,
      length: isPlain ? 25 : 18,
      actions,
      newPage: () => newPage({ viewport: laptop, reducedMotion: "reduce" }),
      async open(page) {
        await createAccount(page.request);
        if (isPlain) await preferPlainEditor(page);
        await page.goto(`/en/labs/${id}`);
        const student = new LabWalker(page, lab, grader, isPlain);
        await student.waitForEditor();
        return student;
      },
    }).finally(() => grader.close());
  });
}
