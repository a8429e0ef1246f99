import { execSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "@playwright/test";
import { strFromU8, unzipSync } from "fflate";
import { finaleWords } from "@/cluster/ui/finale/words";
import { writeFileAtomic } from "@/lib/files";
import { messages } from "@/lib/i18n/messages";
import { composeWorkFile, type SavedWork } from "@/lib/progress/client/work-file/format";
import { centralLabs } from "@/tests/first-track/track";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { finishTrack, loadWork } from "./helpers/finished-track";

const words = finaleWords.en;

test("a student runs kubectl apply on their five parts, breaks the cluster, and takes their code", async ({
  page,
}) => {
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.setViewportSize({ width: 1366, height: 650 });
  const main = page.locator("[data-main]");
  const title = page.locator("[aria-live] h2");
  const dialog = page.getByRole("dialog");
  async function advanceTo(...titles: string[]): Promise<void> {
    for (const text of titles) {
      await expect(main).not.toHaveAttribute("aria-busy");
      await expect(main).toBeInViewport({ ratio: 1 });
      await main.press("Enter");
      await expect(title).toContainText(text);
    }
  }

  async function predict(answer: string, victim?: string): Promise<void> {
    if (victim) await page.getByRole("radio", { name: victim }).check();
    await page.getByRole("radio", { name: answer }).check();
  }

  await test.step("a part that throws is named with its line, and can be set aside", async () => {
    const broken = 'export function selectHost(): string {\n  throw new Error("no idea");\n}\n';
    await finishTrack(page, { scheduler: { "select_host.ts": broken } });
    await page.goto("/en/labs/cluster/finale");
    await button(page, "7. Scheduler").click();
    await expect(
      page.getByText("Your scheduler threw an error in select_host.ts, line 2"),
    ).toBeVisible();
    await button(page, words.problem.showLine).click();
    await expect(dialog.locator("mark")).toContainText("no idea");
    await page.keyboard.press("Escape");
    await button(page, words.problem.useReference).click();
    await expect(title).toHaveText(words.start.title(4, 5));
    await expect(main).toBeFocused();
  });

  await test.step("the request stops at each part, and a decision leads to its function", async () => {
    await finishTrack(page);
    await page.goto("/en/labs/cluster/finale");
    await expect(title).toHaveText(words.start.title(5, 5));
    const navigation = page.getByRole("navigation", { name: messages.en.site.mainNavigation });
    await expect(navigation.locator("[aria-current]")).toHaveCount(1);
    await expect(page.locator("[aria-live]").getByText(words.withDraft)).toHaveCount(5);
    await advanceTo("Your admission chain", "Your Raft", "Your informer", "Your work queue");
    await advanceTo("added 2 tolerations", "Your scheduler chose the node n2");
    await button(page, words.open("selectHost()", "select_host.ts")).click();
    await expect(dialog.locator("mark")).toContainText("function selectHost");
    await page.keyboard.press("Escape");
    await advanceTo("Your web server is running");
    await expect(page.locator("[data-place=n2] [data-items]")).toContainText("Ready");
  });

  await test.step("a fault waits for a prediction, which is judged for the chosen victim", async () => {
    await advanceTo("Break etcd");
    await main.press("Enter");
    await expect(page.getByText(words.question.needsAnswer)).toBeVisible();
    await expect(page.getByRole("radio", { name: "The same leader" })).toBeFocused();
    await page.keyboard.press("Space");
    await expectAccessibleInBothThemes(page);
    await advanceTo("lost its leader", "Your Raft elected", "one member down", "up to date");
    await expect(page.getByText(words.question.wrong)).toBeVisible();
    await expect(page.getByText(/A new leader commits it\. etcd-\d took over/)).toBeVisible();
    await button(page, words.question.repeat).click();
    await predict("can't be committed", "Both followers");
    await advanceTo("leader is alone", "did not commit", "up to date");
    await expect(page.getByText(words.question.right)).toBeVisible();
  });

  await test.step("their code recovers from the other faults", async () => {
    await advanceTo("Cut the watch");
    await predict("missing from a new list");
    await advanceTo(
      "missed a deletion",
      "Your informer noticed",
      "found the deletion",
      "recovered",
    );
    await advanceTo("Fail a reconcile");
    await predict("10 to 30");
    await advanceTo("reconcile fails", "Your work queue scheduled", "it succeeded", "recovered");
    await expect(page.getByText(words.question.right)).toBeVisible();
    await main.press("Enter");
    await expect(page).toHaveURL("/en/tracks/five-components/summary");
  });

  await test.step("the download has all that they wrote, and its tests run", async () => {
    const downloading = page.waitForEvent("download");
    await button(page, words.closing.download).click();
    const archive = unzipSync(readFileSync(await (await downloading).path()));
    for (const { id, manifest, written } of centralLabs) {
      for (const { path } of manifest.files) {
        // No class withholds the earlier lab, so a borrowed file comes as its source.
        const owner = manifest.borrowed?.[path]?.owner;
        const text = owner ? readFileSync(`labs/${owner}/solution/${path}`, "utf8") : written[path];
        expect(strFromU8(archive[`labs/${id}/${path}`]!), path).toBe(text);
      }
    }
    expect(requests.filter((url) => url.includes("/solution"))).toEqual([]);

    const folder = mkdtempSync(join(tmpdir(), "reconcile-finale-"));
    try {
      for (const [path, bytes] of Object.entries(archive))
        writeFileAtomic(join(folder, path), bytes);
      const options = { cwd: folder, encoding: "utf8", shell: true } as const;
      execSync("npm install --offline --no-audit", { cwd: folder });
      // This lab has unwritten stages after the track's, and the exit code is about all of them.
      const { stdout } = spawnSync("npm test labs/admission-chain", options);
      expect(stdout).toMatch(/Stages 1–\d+ pass/);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  await test.step("the free cluster runs the same parts", async () => {
    await page.goBack();
    await page.getByRole("link", { name: words.closing.freeCluster }).click();
    await expect(page.getByRole("radio", { name: /: Mine$/ })).toHaveCount(centralLabs.length);
  });
});

test("a guest runs a draft that no test has passed, and sees its broken rule and its console", async ({
  page,
}) => {
  const panel = page.locator("main [aria-live=polite]");
  const lowest = `export function selectHost(scores: { name: string; totalScore: number }[]) {
    console.log("choosing among", scores.length);
    return scores.toSorted((a, b) => a.totalScore - b.totalScore)[0]!.name;
  }`;
  const drafts: SavedWork["drafts"] = [
    { lab: "scheduler", files: { "select_host.ts": lowest }, savedAt: Date.now() },
    { lab: "workqueue", files: { "queue.ts": "\nexport class {" }, savedAt: Date.now() },
  ];
  const none = { stages: [], passes: [], lessons: [], history: [], quizAnswers: [] };
  await loadWork(page, composeWorkFile({ drafts, ...none, clusterFiles: [] }).text);
  await page.goto("/en/labs/cluster/finale");
  await expect(panel.locator("h2")).toHaveText(words.start.title(0, 5));
  await button(page, words.draft.run).click();
  await expect(panel).toContainText(/doesn't compile.*queue\.ts:2/);
  await button(page, "7. Scheduler").click();
  await expect(panel.locator("h2")).toContainText(
    "chose the node n3 for the pod, but broke a rule",
  );
  await expect(panel.locator("[data-violation]")).toContainText("the highest total");
  await expect(panel).toContainText("choosing among 2 select_host.ts:2");
  await expectAccessibleInBothThemes(page);
  await button(page, "1. kubectl").click();
  await button(page, words.draft.back).click();
  await button(page, "7. Scheduler").click();
  await expect(panel.locator("h2")).toContainText("The reference scheduler chose the node n2");
});

test("the download also has a lab in which no stage has passed", async ({ page }) => {
  const begun = "// I have only begun.\nexport {};\n";
  const now = Date.now();
  const drafts: SavedWork["drafts"] = [
    { lab: "scheduler", files: { "fit.ts": begun }, savedAt: now },
  ];
  const stages = [{ lab: "admission-chain", stage: "mutate", doneAt: now }];
  const none = { passes: [], lessons: [], history: [], quizAnswers: [], clusterFiles: [] };
  await loadWork(page, composeWorkFile({ drafts, stages, ...none }).text);

  await page.goto("/en/tracks/five-components/summary");
  const downloading = page.waitForEvent("download");
  await button(page, words.closing.download).click();
  const archive = unzipSync(readFileSync(await (await downloading).path()));
  expect(strFromU8(archive["drafts/scheduler/fit.ts"]!)).toBe(begun);
  expect(archive["labs/scheduler/fit.ts"]).toBeUndefined();
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("before any lab, a guest taps through the reference's first stops and a prediction, in Chinese and with reduced motion", async ({
    page,
  }) => {
    const main = page.locator("[data-main]");
    const title = page.locator("[aria-live] h2");
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto("/zh/labs/cluster/finale");
    await expect(title).toHaveText(finaleWords.zh.start.title(0, 5));
    await expect(main).toContainText("kubectl apply");
    await main.tap();
    await expect(title).toContainText(/参考实现.*放行了 Deployment/);
    const next = page.locator("[aria-live]").getByRole("link", { name: /继续.*1/ });
    await expect(next).toHaveAttribute("href", "/zh/labs/admission-chain#stage-mutate");
    await expect(button(page, /^查看你在/)).toHaveCount(0);
    await expect(button(page, finaleWords.zh.closing.download)).toHaveCount(0);
    await main.tap();
    await expect(title).toContainText("提交到了 etcd");
    await button(page, "让 etcd 宕机").tap();
    const answer = page.getByRole("radio", { name: "由新选出的 Leader 提交" });
    await expect(answer).toBeInViewport();
    await answer.tap();
    await main.tap();
    await expect(title).toContainText("etcd 失去了 Leader");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      390,
    );
  });
});
