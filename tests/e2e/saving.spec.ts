import { readFileSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { en as guestWork } from "@/lib/i18n/messages/guest-work";
import { en as items } from "@/lib/i18n/messages/work-items";
import { createAccount, post } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { confirmDialog, follow, press } from "./helpers/controls";
import { chooseTool } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { signIn } from "./helpers/sign-in";
import { signOut } from "./helpers/sign-out";
import { withoutTypeScript } from "./helpers/without-typescript";

const words = messages.en.workspace;
const address = "/en/labs/workqueue";
const editor = (page: Page) => page.getByRole("textbox", { name: /queue\.ts/ });

test.beforeEach(async ({ context }) => {
  await preferPlainEditor(context);
  await withoutTypeScript(context);
});

test("what one types is kept: two tabs, a reload in the middle of a word, a reset, a session that ends", async ({
  page,
  context,
}) => {
  const credentials = await createAccount(page.request);
  await page.goto(address);
  await expect(editor(page)).toHaveValue(/class Queue/);
  const onServer = page.locator('[data-state="server"]');

  await test.step("two tabs are one text, and nobody is asked to choose", async () => {
    const other = await context.newPage();
    await other.goto(address);
    await expect(editor(other)).toHaveValue(/class Queue/);
    for (const [from, to] of [
      [page, other],
      [other, page],
      [page, other],
    ] as const) {
      await editor(from).press("Control+End");
      await editor(from).pressSequentially("// and on\n", { delay: 30 });
      await expect(editor(to)).toHaveValue(await editor(from).inputValue());
    }
    await expect(onServer).toBeVisible();
    for (const tab of [page, other]) await expect(tab.getByText(words.save.resolve)).toHaveCount(0);
    await other.close();
  });

  await test.step("a reload right after typing keeps the last words", async () => {
    await editor(page).fill("// an hour of work\n");
    await editor(page).press("Control+End");
    await page.keyboard.insertText("// and the last words");
    await page.reload();
    await expect(editor(page)).toHaveValue("// an hour of work\n// and the last words");
    await expect(onServer).toBeVisible();
  });

  await test.step("a reset asks which files, and is taken back after a reload", async () => {
    await chooseTool(page, words.tools.reset);
    const dialog = page.getByRole("dialog", { name: words.reset.title });
    await expect(dialog.getByRole("checkbox", { name: /queue\.ts/ })).toBeChecked();
    await expectAccessible(dialog);
    await dialog.getByRole("button", { name: "Reset 1 file" }).click();
    await expect(editor(page)).toHaveValue(/class Queue/);
    await page.reload();
    await expect(editor(page)).toHaveValue(/class Queue/);

    await chooseTool(page, words.tools.history);
    const history = page.getByRole("dialog", { name: words.history.title });
    await history.getByRole("radio", { name: new RegExp(words.history.why.reset) }).check();
    await expect(history).toContainText("// and the last words");
    await expectAccessible(history);
    await history.getByRole("button", { name: words.history.restoreAll }).click();
    await expect(editor(page)).toHaveValue(/and the last words/);
    await expect(onServer).toBeVisible();
  });

  await test.step("a reset can also be undone at once", async () => {
    await chooseTool(page, words.tools.reset);
    await confirmDialog(page, "Reset 1 file");
    await expect(editor(page)).toHaveValue(/class Queue/);
    await press(page, words.reset.undo);
    await expect(editor(page)).toHaveValue("// an hour of work\n// and the last words");
    await expect(onServer).toBeVisible();
  });

  await test.step("a session that ended hides the text, and keeps it for the next sign-in", async () => {
    await context.clearCookies();
    await editor(page).fill("// written after the session ended\n");
    const opening = page.waitForEvent("popup");
    await follow(page, messages.en.site.accountChanged.signIn);
    await expect(editor(page)).toBeHidden();
    await signIn(await opening, credentials, "/en/about");
    await expect(editor(page)).toBeVisible();
    await expect(editor(page)).toHaveValue("// written after the session ended\n");
    await expect(onServer).toBeVisible();
  });
});

test("two students and a guest share a computer, and each keeps their own work", async ({
  page,
  context,
}) => {
  const ada = await createAccount(page.request);
  const other = await context.newPage();
  const exercise = other.locator('[data-exercise="quorum"]').getByRole("textbox");
  const draft = async () => (await page.request.get("/api/drafts/workqueue")).text();

  await test.step("a sign-out hides Ada's unsent code in her other tab", async () => {
    await context.route("**/api/drafts/*", (route) => route.abort());
    await page.goto(address);
    await editor(page).fill("// Ada's code");
    await other.goto("/en/learn/typescript");
    await exercise.fill("// Ada's answer");
    other.once("dialog", (question) => question.accept());
    await signOut(other, "Ada");
    await expect(
      page.getByRole("heading", { name: messages.en.site.accountChanged.title }),
    ).toBeVisible();
    await expect(editor(page)).toBeHidden();
    await expectAccessible(page);
    await context.unrouteAll();
  });

  await test.step("Bob gets none of her work, and her pages cannot write for him", async () => {
    await createAccount(page.request, { name: "Bob" });
    await other.reload();
    await expect(exercise).toBeEditable();
    await expect(exercise).not.toHaveValue(/Ada/);
    await expect(editor(page)).toBeEditable();
    await expect(editor(page)).toHaveValue(/class Queue/);
    const renamed = await page.request.patch("/api/account", {
      data: { name: "Ada" },
      headers: { "x-reconcile-account": ada.id },
    });
    expect(await renamed.json()).toMatchObject({ code: "account-changed" });
    await page.goto("about:blank");
    await signOut(other, "Bob");
  });

  await test.step("her code is sent from the next page that she opens", async () => {
    await signIn(other, ada, "/en/learn/typescript");
    await expect(exercise).toHaveValue("// Ada's answer");
    await expect.poll(draft).toContain("Ada's code");
    await signOut(other, "Ada");
  });

  await test.step("a guest's edit replaces it only when she says so", async () => {
    await other.goto(address);
    await editor(other).fill("// a guest's edit");
    await signIn(other, ada, address);
    await press(other, guestWork.yes);
    await press(other, words.save.choose);
    expect(await draft()).toContain("Ada's code");
    await confirmDialog(other, words.conflict.keepHere);
    await expect(editor(other)).toHaveValue("// a guest's edit");
    await expect.poll(draft).toContain("a guest's edit");
  });
});

test("work from before it had owners waits for its author in a browser that others have used", async ({
  page,
}) => {
  await createAccount(page.request);
  await page.goto("/en/learn/typescript");
  const exercise = page.locator('[data-exercise="quorum"]');
  await expect(exercise.getByRole("textbox")).toBeEditable();
  await signOut(page, "Ada");
  await expect(exercise.getByRole("textbox")).toBeEditable();
  await page.evaluate(() => {
    localStorage.setItem("reconcile.exercise.typescript.quorum", '"// an old answer"');
  });
  await page.reload();
  const claim = page.getByRole("button", { name: items.unclaimed.claim });
  await expect(claim).toHaveCount(1);
  await expect(exercise.getByRole("textbox")).not.toHaveValue(/old answer/);
  await claim.click();
  await expect(exercise.getByRole("textbox")).toHaveValue("// an old answer");
  await expect(claim).toHaveCount(0);
});

test("code outlasts a changed starter, a renamed file and a removed lab", async ({ page }) => {
  await createAccount(page.request);
  const starter = { "queue.ts": "// the earlier starter", "gone.ts": "" };
  const files = { "queue.ts": "// my queue", "gone.ts": "// my other file" };
  const drafts = ["workqueue", "removed-lab"].map((lab) => ({ lab, files, starter, savedAt: 1 }));
  await post(page.request, "/api/progress/merge", { device: "laptop", drafts });
  await page.goto(address);
  await editor(page).fill("// my queue, continued");
  await page.reload();
  await press(page, words.starter.show);
  const dialog = page.getByRole("dialog");
  await expect(dialog).toContainText(/my other file.*the earlier starter.*class Queue/s);
  await expectAccessible(dialog);
  await confirmDialog(page, words.starter.archive);
  await page.reload();
  await expect(editor(page)).toHaveValue("// my queue, continued");
  await expect(page.getByText(words.starter.show)).toHaveCount(0);
  await chooseTool(page, words.tools.history);
  await expect(dialog).toContainText("my other file");

  await page.goto("/en/progress");
  await page.getByText("removed-lab").click();
  await expect(page.getByText("// my other file")).toBeVisible();
});

test("a browser that stores nothing is said to, and the code can be downloaded", async ({
  page,
}) => {
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException("denied", "SecurityError");
    };
  });
  await page.goto(address);
  await editor(page).fill("// only here\n");
  const notice = page.getByRole("alert").filter({ hasText: words.save.problem.refused });
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    notice.getByRole("button", { name: words.save.download.replace("{file}", "queue.ts") }).click(),
  ]);
  expect(download.suggestedFilename()).toBe("queue.ts");
  expect(readFileSync(await download.path(), "utf8")).toBe("// only here\n");
});
