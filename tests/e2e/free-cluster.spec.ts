import { expect, test, type Page } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { freeClusterWords } from "@/cluster/ui/free-cluster/words";
import type { SavedAttempt } from "@/lib/contract/saved-attempt";
import { createAccount } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { button } from "./helpers/controls";
import { signOut } from "./helpers/sign-out";
import { commandLine, pauseCluster, runCommand, screenOf } from "./helpers/terminal";

const words = freeClusterWords.en;
const url = "/en/labs/cluster";
let questions = 0;

/** A resumed terminal shows its earlier output too, so each answer has its own number. */
async function expectOutput(page: Page, command: string, output: string): Promise<void> {
  const number = ++questions;
  await runCommand(page, `echo ${number}: $(${command}) end`, `${number}: ${output} end`);
}

const countSecrets = "kubectl get secrets -o name | wc -l";

async function createSecret(page: Page, name: string): Promise<void> {
  await runCommand(page, `kubectl create secret generic ${name}`, `secret/${name} created`);
}

/** Leaves the cluster, changes what the browser has saved, and returns. */
async function reopenWith(
  page: Page,
  recording: Partial<SavedAttempt["recording"]>,
  sources: SavedAttempt["sources"] = {},
): Promise<void> {
  await page.goto("/en/missions");
  await page.evaluate(
    async (change) => {
      const finish = <T>(request: IDBRequest<T>): Promise<T> =>
        new Promise((resolve) =>
          request.addEventListener("success", () => resolve(request.result)),
        );
      const { name = "" } = (await indexedDB.databases()).find((one) =>
        one.name?.includes("attempts"),
      )!;
      const database = await finish(indexedDB.open(name));
      const transaction = database.transaction("attempts", "readwrite");
      const store = transaction.objectStore("attempts");
      for (const key of await finish(store.getAllKeys())) {
        const item = (await finish(store.get(key))) as { text: string };
        const saved = JSON.parse(item.text) as SavedAttempt;
        const recording = { ...saved.recording, ...change.recording };
        store.put({ ...item, text: JSON.stringify({ ...saved, ...change, recording }) }, key);
      }
      await new Promise((resolve) => transaction.addEventListener("complete", resolve));
    },
    { recording, sources },
  );
  await page.goto(url);
}

test("the free cluster lasts until it is reset", async ({ page, context }) => {
  await page.goto(url);
  await pauseCluster(page);
  await page.getByRole("combobox", { name: consoleWords.en.size }).selectOption("6");
  await runCommand(page, "echo old > note.txt");
  await createSecret(page, "first");

  await test.step("another language has its objects, its size and its history", async () => {
    await page.goto("/zh/labs/cluster");
    await expect(screenOf(page)).toContainText("secret/first created");
    await commandLine(page).press("ArrowUp");
    await expect(commandLine(page)).toHaveValue("kubectl create secret generic first");
    await expectOutput(page, "kubectl get nodes -o name | wc -l", "6");
  });

  await test.step("a demonstration leaves it alone, and its replay keeps a newer file", async () => {
    await page.goto(`${url}?lab=rbac`);
    await expect(screenOf(page)).toContainText("created");
    await expectOutput(page, `echo new > note.txt; ${countSecrets}`, "0");
    await page
      .getByRole("navigation", { name: "Main" })
      .getByRole("link", { name: "Cluster" })
      .click();
    await expect(button(page, consoleWords.en.reset)).toBeVisible();
    await expectOutput(page, `cat note.txt; ${countSecrets}`, "new 1");
  });

  await test.step("two tabs that both continue it each keep their own", async () => {
    const other = await context.newPage();
    await other.goto(url);
    await createSecret(other, "other");
    await createSecret(page, "second");
    await Promise.all([page.reload(), other.reload()]);
    await expectOutput(other, "kubectl get secrets -o name", "secret/first secret/other");
    await expectOutput(page, "kubectl get secrets -o name", "secret/first secret/second");
    await other.close();
  });

  await test.step("after a reset, a new tab starts empty too", async () => {
    await button(page, consoleWords.en.reset).click();
    await pauseCluster(page);
    const later = await context.newPage();
    await later.goto(url);
    await expectOutput(later, countSecrets, "0");
  });
});

test("the free cluster says why it can't simply resume, and offers a fresh one", async ({
  page,
}) => {
  await page.goto(url);
  await createSecret(page, "first");

  await reopenWith(page, { kitVersion: "earlier" });
  await expect(page.getByText(words.outdated)).toBeVisible();
  await expectOutput(page, countSecrets, "1");

  await reopenWith(page, {}, { "workqueue/queue.ts": "export class {" });
  await expect(page.getByText(words.failed)).toBeVisible();
  await expectAccessible(page);
  await button(page, words.fresh).click();
  await expectOutput(page, countSecrets, "0");

  await createSecret(page, "second");
  await reopenWith(page, { end: 6_000 * 60_000 });
  await expect(page.getByText(words.length(6_000, 3))).toBeVisible();
  await button(page, words.resume).click();
  await expect(page.getByRole("progressbar", { name: words.resuming })).toBeVisible();
  await button(page, words.fresh).click();
  await expectOutput(page, countSecrets, "0");
});

test("the next person at a computer doesn't get an account's free cluster", async ({ page }) => {
  await createAccount(page.request, { name: "Ada" });
  await page.goto(url);
  await createSecret(page, "first");
  await page.reload();
  await expectOutput(page, countSecrets, "1");
  await signOut(page, "Ada");
  await createAccount(page.request, { name: "Grace" });
  await page.goto(url);
  await expectOutput(page, countSecrets, "0");
});
