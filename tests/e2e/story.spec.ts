import { copyFileSync, statSync } from "node:fs";
import path from "node:path";
import { expect, type Page } from "@playwright/test";
import { loadSqlite, SqliteConnection } from "@/lib/db/sqlite-connection";
import { messages } from "@/lib/i18n/messages";
import { newCredentials, post } from "./helpers/api";
import { press } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import { referenceOf, writeFiles } from "./helpers/lab";
import { signUp } from "./helpers/sign-up";

const words = messages.en;
const { run, results } = words.workspace;

test("from the first page to a verified pass that survives a restart", async ({
  request,
  newPage,
  startServer,
  dataDir,
}) => {
  let server = await startServer();
  const page = await newPage({ baseURL: server.url, locale: "en-GB" });

  await test.step("the first visit follows the browser's language and leads to the lesson", async () => {
    await page.goto("/");
    await expect(page).toHaveURL(`${server.url}/en`);
    await usePlainEditor(page);
    await page.getByRole("banner").getByRole("link", { name: words.site.course }).click();
    await page.locator('a[href="/en/learn/workqueue"]:visible').first().click();
    await expect(page).toHaveURL(`${server.url}/en/learn/workqueue`);
  });

  await test.step("a guest writes the lab and sees every behaviour hold", async () => {
    await page.locator('a[href="/en/labs/workqueue"]:visible').first().click();
    await expect(page).toHaveURL(`${server.url}/en/labs/workqueue`);
    await page.getByRole("textbox", { name: "queue.ts" }).waitFor();
    await press(page, run.run);
    await expect(page.getByText(progress(0)).first()).toBeVisible();
    await writeFiles(page, referenceOf("workqueue"));
    await page.keyboard.press("Control+Enter");
    await expect(page.getByText(allPass()).first()).toBeVisible();
  });

  await test.step("an account takes the guest's work along", async () => {
    await signUp(page, { next: "/en/labs/workqueue", ownsGuestWork: true });
    await expect(page.getByText(words.workspace.save.server).first()).toBeVisible();
  });

  await test.step("the server grades the same files and records a verified pass", async () => {
    await page.getByRole("button", { name: words.workspace.submit.submit, exact: true }).click();
    await expect(page.getByText(words.workspace.submit.passed).first()).toBeVisible();
  });

  await test.step("a restart later it is all still there", async () => {
    await server.stop("SIGKILL");
    server = await startServer();
    await page.goto("/en/progress");
    await expect(
      page.getByRole("link", {
        name: `${words.progress.map.built}, ${words.progress.verified}`,
      }),
    ).toBeVisible();
    await page
      .getByRole("group", { name: words.progress.submissions })
      .getByRole("link")
      .first()
      .click();
    await expect(page.getByText(words.progress.verdicts.passed).first()).toBeVisible();
    await page.goto("/en/labs/workqueue");
    await expect(page.getByText(words.workspace.save.gradedPassed).first()).toBeVisible();
  });

  // The restart wrote the log back, so only something newer shows that stopping does.
  const data = { name: "Last", ...newCredentials() };
  await post(request, `${server.url}/api/account`, data);
  expect(await server.stop("SIGTERM"), "SIGTERM ends the server cleanly").toBe(0);

  await test.step("the stopped site's database is whole in its one file", async () => {
    await loadSqlite();
    const file = path.join(dataDir, "reconcile.db");
    expect.soft(statSync(`${file}-wal`, { throwIfNoEntry: false })?.size ?? 0).toBe(0);
    const copy = path.join(dataDir, "alone.db");
    copyFileSync(file, copy);
    const alone = new SqliteConnection(copy);
    const grades = alone.execute("SELECT verdict FROM Grade").rows;
    const users = alone.execute("SELECT email FROM User").rows;
    alone.close();
    expect(grades).toEqual([["passed"]]);
    expect(users).toContainEqual([data.email]);
  });
});

/** The plain text area, as somebody with a screen reader would set it; Monaco has tests of its own. */
async function usePlainEditor(page: Page): Promise<void> {
  await page.goto("/en/settings");
  const plain = page.getByLabel(words.account.settings.editors.plain);
  await hydrated(plain);
  await plain.check();
}

function progress(passed: number): RegExp {
  return new RegExp(
    results.progress.replace("{passed}", String(passed)).replace("{total}", "\\d+"),
  );
}

function allPass(): RegExp {
  return new RegExp(results.announcePassed.replace("{total}", "\\d+"));
}
