import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { finaleWords } from "@/cluster/ui/finale/words";
import { en as summaryWords } from "@/lib/i18n/messages/track-summary";
import { composeWorkFile } from "@/lib/progress/client/work-file/format";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { advanceTo } from "./helpers/finale";
import { loadWork } from "./helpers/finished-track";

const words = finaleWords.en;

test("a guest's operator builds a cluster, survives a kill and a lost disk, and deletes it", async ({
  page,
}) => {
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  const paths = ["operator.ts", "owned.ts", "members.ts", "status.ts"];
  const files = Object.fromEntries(
    paths.map((path) => [path, readFileSync(`labs/operator/alternative/${path}`, "utf8")]),
  );
  const none = {
    stages: [],
    passes: [],
    lessons: [],
    history: [],
    quizAnswers: [],
    clusterFiles: [],
  };
  await loadWork(
    page,
    composeWorkFile({ ...none, drafts: [{ lab: "operator", files, savedAt: Date.now() }] }).text,
  );
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto("/en/labs/cluster/finale/operator");
  const title = page.locator("[aria-live] h2");
  const predict = (name: string) => page.getByRole("radio", { name }).check();
  await expect(title).toHaveText(words.start.title(0, 3));
  const labLinks = page.locator("[aria-live]").getByRole("link");
  await expect(labLinks).toHaveText([/^Optional lab/, /^Optional lab/, /^Continue with Stage 1/]);
  await button(page, words.draft.run).click();
  await expect(title).toHaveText(words.start.title(1, 3));
  await expect(button(page, /^Delete$/)).toHaveAttribute("aria-disabled", "true");
  await expect(button(page, /^Delete$/)).toHaveAttribute("title", /ends the run/);

  await advanceTo(
    page,
    "The reference informer noticed",
    "work queue handed",
    "Your operator started",
  );
  await advanceTo(page, "as a learner");
  await expect(page.locator("[data-place=db-1]")).toContainText("learner");
  await button(page, words.open("reconcileMembers()", "members.ts")).first().click();
  await expect(page.getByRole("dialog").locator("mark")).toContainText("memberAddAsLearner");
  await page.keyboard.press("Escape");
  await expectAccessibleInBothThemes(page);
  await advanceTo(page, "woke the operator", "three voting members", "reported 3 members", "Scale");

  await predict("etcd's member list");
  await advanceTo(page, "first step", "to 5 members", "reported 5 members");
  await expect(page.getByText(words.question.right)).toBeVisible();
  await advanceTo(page, "Kill");
  await predict("forgotten the change");
  await advanceTo(page, "died", "filled", "finished the change", "reported 3 members");
  await expect(page.getByText(words.question.wrong)).toBeVisible();
  await advanceTo(page, "Lose a disk");
  await predict("removes the member");
  await advanceTo(
    page,
    "lost its disk",
    "removed db-1",
    "a new member",
    "reported 3 members",
    "Delete",
  );
  await predict("Only a backup");
  await advanceTo(page, "holds back", "saved a backup", "Only the backup is left");
  await expect(page.getByText(words.question.right)).toBeVisible();

  const hrefOf = async (name: string) =>
    (await page.getByRole("link", { name }).getAttribute("href"))!;
  const toGo = await hrefOf("Read a reconciler in Go");
  const toTemplate = await hrefOf("Start from the template");

  await page.locator("[data-main]").press("Enter");
  await expect(page).toHaveURL("/en/tracks/operators/summary");
  const otherLabs = page.getByRole("region", { name: summaryWords.otherLabs.title });
  await expect(otherLabs.getByRole("link")).toHaveText([/informer/, /work queue/]);
  await expect(page.getByText("mgr.GetAPIReader()")).toBeVisible();
  expect(requests.filter((url) => url.includes("/solution"))).toEqual([]);

  await test.step("the ways onward lead to the Go, and to the template's commands", async () => {
    await page.goto(toGo);
    await expect(page.getByRole("heading", { name: /The Go that you/ })).toBeInViewport();
    await page.goto(toTemplate);
    await expect(page.getByText("npm run new controller")).toBeVisible();
  });
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("the operator's finale fits, in Chinese and with reduced motion, and a reload returns to the open chapter", async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto("/zh/labs/cluster/finale/operator");
    await expect(page.locator("[data-main]")).toContainText("kubectl apply");
    await advanceTo(page, "发现了新的 EtcdCluster", "交给了 Operator", "启动了第一个成员");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      390,
    );

    await button(page, /^丢失磁盘$/).tap();
    await expect(page).toHaveURL(/#disk$/);
    await page.reload();
    await expect(page.getByRole("radio", { name: "把它移出 etcd" })).toBeVisible();
  });
});
