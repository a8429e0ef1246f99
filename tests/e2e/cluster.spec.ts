import { readFileSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { messages } from "@/lib/i18n/messages";
import { en as missionWords } from "@/lib/i18n/messages/missions";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { referenceOf, writeFiles } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { signUp } from "./helpers/sign-up";
import { commandLine, pauseCluster, runCommand, screenOf } from "./helpers/terminal";
import { waitForPass } from "./helpers/progress-page";

const words = consoleWords.en;
const tabOf = (page: Page, name: string) => page.getByRole("tab", { name, exact: true });

async function passWorkqueue(page: Page, addition: string) {
  await preferPlainEditor(page);
  await page.goto("/en/labs/workqueue");
  const edit = (text: string) => text.replace(/forget\(item: T\): void \{/, `$& ${addition}`);
  await writeFiles(page, referenceOf("workqueue", edit));
  await button(page, messages.en.workspace.run.run).click();
  await waitForPass(page, "workqueue");
}

test("a passed lab runs in the cluster, which completes a mission that the server verifies", async ({
  page,
}) => {
  await passWorkqueue(page, 'console.log("my own queue");');
  await page.goto("/en/missions/deploy?seed=1");
  await hydrated(tabOf(page, words.tabs.cluster));
  await tabOf(page, words.tabs.cluster).click();
  await page.getByRole("radio", { name: "Work queue: Mine" }).check();
  await pauseCluster(page);

  const input = commandLine(page);
  await input.fill("kubectl apply -f gu");
  // An Escape that ends an input method's word doesn't make Tab leave the field.
  await input.dispatchEvent("keydown", { key: "Escape", isComposing: true });
  await input.press("Tab");
  await expect(input).toHaveValue("kubectl apply -f guestbook.yaml ");
  await input.press("ControlOrMeta+z");
  await expect(input).toHaveValue("kubectl apply -f gu");
  await input.press("ControlOrMeta+Shift+z");
  await expect(input).toHaveValue("kubectl apply -f guestbook.yaml ");
  // dispatchEvent returns false if the page has taken the key. 229 is how Safari marks an input method's last key.
  expect(
    await input.evaluate((field) =>
      [
        {
          key: "s",
          code: "KeyS",
          ...(/Mac/.test(navigator.platform) ? { metaKey: true } : { ctrlKey: true }),
        },
        { key: "ArrowUp", keyCode: 229 },
      ].map((press) =>
        field.dispatchEvent(
          new KeyboardEvent("keydown", { ...press, bubbles: true, cancelable: true }),
        ),
      ),
    ),
  ).toEqual([false, true]);
  await input.press("Enter");
  await runCommand(page, "kubectl edit deploy guestbook");
  const editor = page.getByRole("textbox", { name: "deployment.apps/guestbook" });
  await expect(editor).toBeFocused();
  await editor.fill("unsaved");
  await button(page, words.editor.cancel).click();
  await expect(screenOf(page)).toContainText("kubectl-edit.yaml.bak");
  await input.press("ArrowUp");
  await input.pressSequentially(" -n default");
  await input.press("ArrowUp");
  await input.press("ArrowDown");
  await expect(input).toHaveValue("kubectl edit deploy guestbook -n default");
  await input.press("Enter");
  const text = await editor.inputValue();
  await editor.fill(text.replace("replicas: 3", "replicas: -1"));
  await button(page, words.editor.save).click();
  await expect(page.getByRole("alert").filter({ hasText: "spec.replicas" })).toBeVisible();
  await editor.fill(text.replace("replicas: 3", "replicas: 5"));
  await editor.press("ControlOrMeta+s");
  await expect(input).toBeFocused();
  for (const line of [
    "kubectl expose deploy guestbook --port=80 --target-port=8080",
    "sleep 30",
    "journal controller-manager | grep own | tail -1",
    "journal controller-manager-2 | grep own | tail -1",
  ])
    await runCommand(page, line);
  await expect(page.getByText(words.missions.passed)).toBeInViewport();
  await expect(page.getByRole("region", { name: words.missions.debrief })).toBeInViewport();
  const screen = screenOf(page);
  await screen.scrollIntoViewIfNeeded();
  await expect(screen).toContainText("my own queue");
  await expect(screen).toHaveJSProperty("translate", false);
  await expectAccessibleInBothThemes(page);

  const opening = page.waitForEvent("popup");
  await page.getByRole("link", { name: words.verification.signIn }).click();
  const other = await opening;
  await expect(other).toHaveURL(/\/sign-in/);
  await signUp(other, { ownsGuestWork: true });
  // Any page of the new account sends the guest's attempt.
  await expect
    .poll(async () => (await other.request.get("/api/submissions")).json())
    .toMatchObject({ submissions: [{ lab: "cluster-deploy" }] });
  await other.close();
  await button(page, words.verification.again).click();
  await expect(page.getByText(words.verification.passed)).toBeVisible();

  await tabOf(page, words.tabs.cluster).click();
  await expect(page.locator("[data-box=node]")).toContainText(/guestbook-\w+-\w+/);
  await expect(page.locator("[data-box=node] [data-state]").first()).toBeInViewport();
  await page.getByRole("radio", { name: /^RBAC/ }).check();
  await button(page, words.sources.mistake).click();
  await button(page, words.part.demo).click();
  await screen.scrollIntoViewIfNeeded();
  await expect(screen).toContainText(/--as=alice\s*yes/);

  await input.fill("half a line");
  await input.press("ArrowUp");
  await expect(input).toHaveValue(/^journal/);
  await input.press("ControlOrMeta+z");
  await expect(input).toHaveValue("half a line");

  await tabOf(page, words.tabs.files).click();
  const manifest = page.getByRole("textbox", { name: "guestbook.yaml" });
  await manifest.fill("# mine");
  await button(page, words.files.restore).click();
  await expect(manifest).toHaveValue(/kind: Deployment/);
  await manifest.press("ControlOrMeta+z");
  await expect(manifest).toHaveValue("# mine");

  await page.getByRole("link", { name: words.missions.all }).click();
  const card = page.getByRole("listitem").filter({ hasText: "Deploy and expose" });
  await expect(card).toContainText(missionWords.verified);
  await expect(page.getByRole("progressbar")).toHaveAttribute("aria-valuetext", /^1 of/);
  await expectAccessibleInBothThemes(page);
});

test("a mission shows only symptoms, and its terminal has the usual keys", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.setViewportSize({ width: 1366, height: 768 });
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));
  // The fonts arrive after the page is drawn, as on a slow connection.
  let sendFonts = () => {};
  const drawn = new Promise<void>((resolve) => (sendFonts = resolve));
  await page.route("**/*.woff2", (route) => drawn.then(() => route.continue()));
  await page.goto("/en/missions/lost-node?seed=1", { waitUntil: "domcontentloaded" });
  await pauseCluster(page);
  sendFonts();
  const input = commandLine(page);
  const screen = screenOf(page);
  const { keyboard } = page;

  await test.step("the fault, the hints and the solution are hidden", async () => {
    await tabOf(page, words.tabs.cluster).click();
    await expect(page.getByText(words.drawing.onlySymptoms)).toBeVisible();
    await expect(page.getByRole("main")).not.toContainText(words.faults.states["power-off"]);
    expect(fetched.filter((url) => /(hints|answer)\.json/.test(url))).toEqual([]);
    await tabOf(page, words.tabs.mission).click();
    await button(page, words.missions.hint).click();
    await expect(page.getByRole("tabpanel").getByRole("heading")).toHaveCount(1);
  });

  await test.step("the terminal is large, and can be enlarged", async () => {
    await expect.poll(() => screen.locator("> div").count()).toBeGreaterThanOrEqual(25);
    await button(page, words.enlarge).click();
    await expect.poll(async () => (await screen.boundingBox())?.width).toBeGreaterThan(1300);
    await expect(page.getByRole("list", { name: words.missions.goals })).toBeInViewport({
      ratio: 1,
    });
    await button(page, words.enlarge).click();
  });

  await test.step("pasted lines wait for Enter, and quotes may span lines", async () => {
    await page.evaluate(
      "navigator.clipboard.writeText(`echo 'one\\ntwo' | wc -l\\necho marker\\n`)",
    );
    await input.press("ControlOrMeta+v");
    await expect(input).toHaveValue("echo 'one\ntwo' | wc -l\necho marker");
    await keyboard.press("Enter");
    await expect(screen).toContainText(/wc -l\s*2\s*\$ echo marker\s*marker/);
  });

  await test.step("Ctrl+C copies a selection, and otherwise interrupts", async () => {
    const row = (await screen
      .locator("> div")
      .filter({ hasText: /^marker/ })
      .boundingBox())!;
    await page.mouse.dblclick(row.x + 15, row.y + row.height / 2);
    await keyboard.press("ControlOrMeta+c");
    await expect.poll(() => page.evaluate("navigator.clipboard.readText()")).toBe("marker");
    await keyboard.type("echo ");
    await keyboard.press("ControlOrMeta+v");
    await expect(input).toHaveValue("echo marker");
    await keyboard.press("Control+c");
    await expect(screen).toContainText("$ echo marker^C");
    await expect(input).toHaveValue("");
  });

  await test.step("readline keys edit the line", async () => {
    await keyboard.type("get nodes");
    for (const key of ["Control+a", "Control+k", "k", "Space", "Control+y", "Control+l"])
      await keyboard.press(key);
    await expect(input).toHaveValue("k get nodes");
    await expect(screen).not.toContainText("marker");
  });

  await test.step("the solution can be run, and another variant has a new seed", async () => {
    await button(page, words.missions.solution).click();
    await button(page, words.missions.play).click();
    await button(page, words.clock.run).click();
    await expect(page.getByText(words.missions.replayed)).toBeInViewport();
    await button(page, words.missions.variant).click();
    await expect(page).toHaveURL(/missions\/lost-node\?seed=(?!1$)\d+$/);
    await expect(button(page, words.missions.hint)).toBeVisible();
  });
});

test("a manifest survives another tab, a reload and a full storage", async ({ page, context }) => {
  const field = (tab: Page, name = "guestbook.yaml") => tab.getByRole("textbox", { name });
  async function openFiles(tab: Page) {
    await tab.goto("/en/labs/cluster");
    await pauseCluster(tab);
    await tab.getByRole("tab", { name: words.tabs.files }).click();
  }
  const choose = (tab: Page, name: string) =>
    tab.getByRole("combobox", { name: words.files.file, exact: true }).selectOption(name);

  await test.step("two tabs keep each other's files", async () => {
    const other = await context.newPage();
    await Promise.all([openFiles(page), openFiles(other)]);
    await field(page).fill("# one");
    await expect(field(other)).toHaveValue("# one");
    await choose(other, "burst.yaml");
    await field(other, "burst.yaml").fill("# other");
    await choose(page, "burst.yaml");
    await expect(field(page, "burst.yaml")).toHaveValue("# other");
    await other.close();
  });

  await test.step("after a reload, there is nothing to undo", async () => {
    await openFiles(page);
    await field(page).press("ControlOrMeta+z");
    await expect(field(page)).toHaveValue("# one");
  });

  await test.step("a full storage is announced, with a download", async () => {
    await page.evaluate(() => {
      IDBObjectStore.prototype.put = () => {
        throw new DOMException("full", "QuotaExceededError");
      };
    });
    await field(page).fill("# too much");
    await expect(
      page.getByRole("alert").filter({ hasText: words.files.reasons.full }),
    ).toBeVisible();
    await expect(page.getByText(words.files.saved)).toHaveCount(0);
    const downloading = page.waitForEvent("download");
    await button(page, words.files.download("guestbook.yaml")).click();
    expect(readFileSync(await (await downloading).path(), "utf8")).toBe("# too much");
  });
});
