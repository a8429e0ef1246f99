import { expect, type Locator, type Page } from "@playwright/test";
import { examWords } from "@/cluster/ui/exam/words";
import { messages } from "@/lib/i18n/messages";
import { en as marking } from "@/lib/i18n/messages/class-marking";
import { en as warnings } from "@/lib/i18n/messages/sign-out";
import { createAccount } from "./helpers/api";
import { inMinutes } from "./helpers/classroom";
import { button, follow, press } from "./helpers/controls";
import { test, testWithOwnServer } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import { preferPlainEditor } from "./helpers/plain-editor";
import { signOut } from "./helpers/sign-out";
import { runCommand } from "./helpers/terminal";
import { withoutTypeScript } from "./helpers/without-typescript";

const { site, account } = messages.en;

/** Clicks the control, declines its question, and returns that question. */
async function decline(control: Locator): Promise<string> {
  const asking = control.page().waitForEvent("dialog");
  await Promise.all([asking.then((dialog) => dialog.dismiss()), control.click()]);
  return (await asking).message();
}

async function declineSignOut(page: Page, name: string): Promise<string> {
  await page.getByLabel(`${site.account}: ${name}`).click();
  await hydrated(button(page, site.signOut));
  const question = await decline(button(page, site.signOut));
  await page.keyboard.press("Escape");
  return question;
}

/** Makes the requests that contain `text` fail. */
async function blockSaves(page: Page, text: string): Promise<void> {
  await page.route("**/api/**", (route) =>
    route.request().postData()?.includes(text) ? route.abort() : route.continue(),
  );
}

/** Ends the outage and signs out, which must deliver `text` without a question. */
async function expectSignOutToSend(page: Page, name: string, text: string): Promise<void> {
  const saving = page.waitForResponse((it) => it.request().postData()?.includes(text) ?? false);
  await page.unrouteAll();
  await signOut(page, name);
  expect((await saving).ok()).toBe(true);
}

test("signing out sends a lab's code from any page, or asks", async ({ page }) => {
  await preferPlainEditor(page);
  await withoutTypeScript(page);
  await createAccount(page.request);
  await blockSaves(page, "// late");
  await page.goto("/en/labs/workqueue");
  await page.getByRole("textbox", { name: "queue.ts" }).fill("// late");
  expect(await declineSignOut(page, "Ada")).toContain(warnings.unsent);
  await page.goto("/en/about");
  expect(await declineSignOut(page, "Ada")).toContain(warnings.unsent);
  await expectSignOutToSend(page, "Ada", "// late");
});

testWithOwnServer("signing out sends class work, or asks", async ({ classroom, newPage }) => {
  await test.step("homework", async () => {
    const page = await newPage();
    await classroom.enroll(page.request, "Ada");
    await classroom.act("assign", { item: "mission:deploy" });
    await page.goto(`/en${classroom.path}`);
    await follow(page, "Deploy and expose");
    await blockSaves(page, "get nodes");
    await runCommand(page, "kubectl get nodes", "Ready");
    expect(await declineSignOut(page, "Ada")).toContain(warnings.unsent);
    await page.goto("/en/about");
    expect(await declineSignOut(page, "Ada")).toContain(warnings.unsent);
    await expectSignOutToSend(page, "Ada", "get nodes");
  });

  await test.step("an exam's answer", async () => {
    const page = await newPage();
    await classroom.enroll(page.request, "Bob");
    const { id } = await classroom.act<{ id: string }>("save-exam", {
      title: "Quiz",
      timeLimit: 30,
      times: [{ opens: inMinutes(0) }],
      tasks: [{ kind: "question", points: 10, pool: ["eviction-order"] }],
    });
    await page.goto(`/en${classroom.path}/exams/${id}`);
    await press(page, examWords.en.start);
    await blockSaves(page, "answeredAt");
    await page.getByRole("radio").first().check();
    expect(await declineSignOut(page, "Bob")).toContain(warnings.unsaved);
    await expectSignOutToSend(page, "Bob", "answeredAt");
  });
});

test("signing out sends a typed score, or asks", async ({ page, classroom }) => {
  await classroom.act("invite", { name: "Ada", role: "student" });
  await classroom.act("add-column", { name: "Oral", rubric: [{ name: "Explains", points: 20 }] });
  await page.goto(`/en${classroom.path}/assignments`);
  await follow(page, marking.sheet.title);
  await blockSaves(page, "Explains");
  await page.getByLabel(marking.sheet.field("Explains", 20, "Ada"), { exact: true }).fill("17");
  expect(await declineSignOut(page, "Grace")).toContain(warnings.forms);
  await expectSignOutToSend(page, "Grace", "Explains");
});

test("a form's changes outlast the shared-computer choice, and signing out asks", async ({
  page,
  classroom,
}) => {
  const form = `/en${classroom.path}/exams/new`;
  const title = page.locator("main").getByRole("textbox").first();
  await page.goto(form);
  await hydrated(title);
  await title.fill("Midterm");
  await page.goto("/en/settings");
  await page.getByLabel(account.sharedComputer.label).check();
  expect(await declineSignOut(page, "Grace")).toContain(warnings.forms);
  await page.goto(form);
  await expect(title).toHaveValue("Midterm");
});

test("a link saves work that the browser has refused, or asks", async ({ page }) => {
  await page.goto("/en/labs/cluster");
  await runCommand(page, "kubectl get nodes", "Ready");
  const put = await page.evaluateHandle(() => IDBObjectStore.prototype.put);
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await runCommand(page, "kubectl create ns kept", "created");
  const home = page.getByRole("banner").locator('a[href="/en"]');
  expect(await decline(home)).toBe(site.leaveUnsaved);
  await put.evaluate((original) => void (IDBObjectStore.prototype.put = original));
  await home.click();
  await page.waitForURL("/en");
  await page.goBack();
  await runCommand(page, "kubectl get ns", /kept +Active/);
});
