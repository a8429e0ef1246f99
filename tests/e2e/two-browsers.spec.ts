/** A student's work follows their account to another browser, and a file takes it to another account. */
import { expect, type Locator, type Page } from "@playwright/test";
import { en as fileWords } from "@/lib/i18n/messages/work-file";
import { en as itemWords } from "@/lib/i18n/messages/work-items";
import { isListed } from "@/tests/helpers/stored-names";
import { createAccount } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { button, press } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import { runCommand, screenOf } from "./helpers/terminal";
import { loadWorkFile } from "./helpers/work-file";

const phoneSize = { viewport: { width: 390, height: 800 } };
const mission = "/en/missions/deploy";

async function openExercise(page: Page): Promise<Locator> {
  await page.goto("/en/learn/typescript");
  const field = page.locator('[data-exercise="quorum"]').getByRole("textbox");
  await field.scrollIntoViewIfNeeded();
  await expect(field).toBeEditable();
  return field;
}

async function expectInAccount(page: Page, text: string): Promise<void> {
  async function readItems(): Promise<string> {
    const { checksums } = await (await page.request.get("/api/items")).json();
    const read = (checksums as [string][]).map(([key]) => key);
    return (await page.request.post("/api/items", { data: { read } })).text();
  }
  await expect.poll(readItems).toContain(text);
}

async function expectTrackAndCluster(page: Page): Promise<void> {
  await page.goto("/en/progress");
  await expect(page.locator("html")).toHaveAttribute("data-track", "operators");
  await expect(page.getByRole("main")).toContainText(/Your track\W*Write operators/i);
  await page.goto(mission);
  await expect(screenOf(page)).toContainText("secret/in-mission created");
  await page.goto("/en/labs/cluster");
  await runCommand(page, "cat note.txt | tr a-z A-Z", "MY-NOTE");
}

function listStoredNames(page: Page): Promise<string[]> {
  return page.evaluate(() => [...Object.keys(localStorage), ...Object.keys(sessionStorage)]);
}

test("work follows the account across a cut network, and a file takes it to a new account", async ({
  page: laptop,
  newPage,
}) => {
  test.slow();
  const { password } = await createAccount(laptop.request);
  const phone = await newPage(phoneSize);
  await phone.context().addCookies(await laptop.context().cookies());

  await test.step("the laptop starts a track, plays a mission and writes a file", async () => {
    await laptop.goto("/en/tracks/operators");
    const start = laptop.locator("[data-next-step]:visible").first();
    await hydrated(start);
    await start.click();
    await laptop.goto(mission);
    await runCommand(laptop, "kubectl create secret generic in-mission", "in-mission created");
    await expectInAccount(laptop, "in-mission");
    await laptop.goto("/en/labs/cluster");
    await runCommand(laptop, "echo my-note > note.txt");
    await expectInAccount(laptop, "file/note.txt");
  });

  await test.step("an edit without a network meets one from the phone, and both stay", async () => {
    const onLaptop = await openExercise(laptop);
    await laptop.context().setOffline(true);
    await onLaptop.fill("// on the train");
    const onPhone = await openExercise(phone);
    await onPhone.fill("// on the phone");
    await expectInAccount(phone, "on the phone");

    await laptop.context().setOffline(false);
    await expect(onLaptop).toHaveValue("// on the phone");
    await press(laptop, itemWords.otherVersion.swap);
    await expect(onLaptop).toHaveValue("// on the train");
    await expectInAccount(
      laptop,
      JSON.stringify({ key: "exercise/typescript.quorum", text: '"// on the train"' }).slice(0, -1),
    );
    await expect(await openExercise(phone)).toHaveValue("// on the train");
  });

  await test.step("the browser stores only what is listed", async () => {
    const cookies = (await laptop.context().cookies()).map(({ name }) => name);
    const names = [...(await listStoredNames(laptop)), ...cookies];
    expect(names).toContain("reconcile-reader");
    expect(names.filter((name) => !isListed(name))).toEqual([]);
  });

  await test.step("after a deletion, the file from the phone's Settings brings everything back", async () => {
    await phone.goto("/en/settings");
    await hydrated(button(phone, fileWords.save));
    const [download] = await Promise.all([
      phone.waitForEvent("download"),
      press(phone, fileWords.save),
    ]);
    await expect(await phone.request.delete("/api/account", { data: { password } })).toBeOK();

    const loader = await newPage();
    await createAccount(loader.request);
    await loader.goto("/en/progress");
    await hydrated(button(loader, fileWords.load));
    await loadWorkFile(loader, await download.path());
    await expect(loader.getByText("The file was loaded.")).toBeVisible();

    const other = await newPage();
    await other.context().addCookies(await loader.context().cookies());
    await expectTrackAndCluster(other);
    const code = await openExercise(other);
    await expect(code).toHaveValue("// on the train");
    await press(other, itemWords.otherVersion.swap);
    await expect(code).toHaveValue("// on the phone");
  });
});

test("work that the account refuses stays in the browser, and every page says so", async ({
  page,
}) => {
  await createAccount(page.request);
  // This stands for a proxy with a low limit.
  await page.route("/api/items", (route) => route.fulfill({ status: 413, body: "" }));
  await (await openExercise(page)).fill("// refused");
  const notice = page.getByRole("alert").filter({ hasText: itemWords.refused.title });
  await expect(notice).toContainText("typescript.quorum");

  await page.goto("/en/about");
  await expect(notice).toBeVisible();
  await expectAccessible(page);
  await button(notice, itemWords.refused.close).click();
  await expect(notice).toBeHidden();

  await page.unroute("/api/items");
  await page.reload();
  await expectInAccount(page, "// refused");
});

test("a deleted account's work leaves its other browsers, but not after a mere sign-out", async ({
  page,
  newPage,
}) => {
  const { password } = await createAccount(page.request);
  const library = await newPage();
  await library.context().addCookies(await page.context().cookies());
  const countAccounts = () =>
    library.evaluate(async () => {
      const all = await indexedDB.databases();
      return all.filter(({ name }) => name?.includes("account-")).length;
    });
  await library.goto("/en/progress");
  await expect.poll(countAccounts).toBeGreaterThan(0);

  await library.context().clearCookies();
  await Promise.all([library.waitForResponse("/api/account/deleted"), library.goto("/en/about")]);
  expect(await countAccounts()).toBeGreaterThan(0);

  await library.context().addCookies(await page.context().cookies());
  await expect(await page.request.delete("/api/account", { data: { password } })).toBeOK();
  await library.goto("/en/sign-in");
  await expect.poll(countAccounts).toBe(0);
});

test("the work file cannot be saved while another is loading", async ({ page }) => {
  await createAccount(page.request);
  await page.goto("/en/progress");
  await hydrated(button(page, fileWords.load));
  // A file that is never read to its end stands for a large one.
  await page.evaluate(() => {
    Blob.prototype.arrayBuffer = Blob.prototype.text = () => new Promise<never>(() => undefined);
  });
  await loadWorkFile(page, { name: "work.json", mimeType: "text/json", buffer: Buffer.from("{}") });
  await expect(button(page, fileWords.load)).toHaveAttribute("aria-busy", "true");
  await expect(button(page, fileWords.save)).toBeDisabled();
});
