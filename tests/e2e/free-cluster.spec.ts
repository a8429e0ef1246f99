import { expect, type Page } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { freeClusterWords } from "@/cluster/ui/free-cluster/words";
import type { SavedAttempt } from "@/lib/contract/saved-attempt";
import { createAccount } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { button } from "./helpers/controls";
import { test } from "./helpers/fixtures";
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

  await test.step("a second tab continues it, and the first one follows", async () => {
    const other = await context.newPage();
    await other.goto(url);
    await createSecret(other, "other");
    await expect(screenOf(page)).toContainText("secret/other created");
    await other.close();
    await expectOutput(page, countSecrets, "2");
  });

  await test.step("after a reset, a new tab starts empty too, and can undo it", async () => {
    await button(page, consoleWords.en.reset).click();
    await expect(button(page, words.undo)).toBeVisible();
    const later = await context.newPage();
    await later.goto(url);
    await button(later, words.undo).click();
    await expectOutput(later, `${countSecrets}; kubectl get nodes -o name | wc -l`, "2 6");
  });
});

test("the free cluster and its files follow the account", async ({ page: laptop, newPage }) => {
  await createAccount(laptop.request);
  const phone = await newPage();
  await phone.context().addCookies(await laptop.context().cookies());
  const expectInAccount = (text: string) =>
    expect
      .poll(async () => (await phone.request.get("/api/account/export")).text())
      .toContain(text);
  const listSecrets = "kubectl get secrets -o name | cut -d/ -f2";

  await laptop.goto(url);
  await runCommand(laptop, "echo 1 > old.txt");
  await createSecret(laptop, "a");
  await expectInAccount("secret generic a");
  await phone.goto(url);

  await test.step("a look on an offline device replaces nothing", async () => {
    await laptop.context().setOffline(true);
    await expectOutput(phone, "mv old.txt new.txt; rm burst.yaml; ls | grep txt", "new.txt");
    await createSecret(phone, "b");
    await expectInAccount("secret generic b");
    await expectOutput(laptop, listSecrets, "a");
    await laptop.context().setOffline(false);
    await expect(screenOf(laptop)).toContainText("secret/b created");
    await expectOutput(laptop, `${listSecrets}; ls | grep -e txt -e burst`, "a b new.txt");
    await expect(screenOf(phone)).toContainText("a b new.txt end");
    await expect(button(laptop, words.earlier.title)).toBeHidden();
  });

  await test.step("of two changes at once, both stay within reach", async () => {
    await laptop.context().setOffline(true);
    await createSecret(phone, "c");
    await expectInAccount("secret generic c");
    await createSecret(laptop, "d");
    await laptop.context().setOffline(false);
    await expect(phone.getByText(words.conflict.text)).toBeVisible();
    await expectAccessible(phone);
    await button(phone, words.conflict.useOther).click();
    await expect(screenOf(laptop)).toContainText("secret/c created");
    await expect(laptop.getByText(words.conflict.text)).toBeHidden();

    await button(laptop, words.earlier.title).click();
    await expectAccessible(laptop.getByRole("dialog"));
    await button(laptop.getByRole("dialog"), words.earlier.restore).click();
    await expect(screenOf(laptop)).toContainText("secret/d created");
    await expectOutput(laptop, listSecrets, "a b d");
  });

  await test.step("it outlasts a reload, but the next person at the computer doesn't get it", async () => {
    await phone.close();
    await laptop.reload();
    await expectOutput(laptop, countSecrets, "3");
    await signOut(laptop, "Ada");
    await createAccount(laptop.request, { name: "Grace" });
    await laptop.goto(url);
    await expectOutput(laptop, countSecrets, "0");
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
