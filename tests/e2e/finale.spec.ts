import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { strFromU8, unzipSync } from "fflate";
import { finaleWords } from "@/cluster/ui/finale/words";
import { sameCode } from "@/lib/contract/stage-code";
import { messages } from "@/lib/i18n/messages";
import { centralLabs } from "@/tests/first-track/track";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { finishTrack } from "./helpers/finished-track";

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
  const finished = page.getByText("You have finished the track");
  async function advanceTo(...titles: string[]): Promise<void> {
    for (const text of titles) {
      await expect(main).not.toHaveAttribute("aria-busy");
      await expect(main).toBeInViewport({ ratio: 1 });
      await main.press("Enter");
      await expect(title).toContainText(text);
    }
  }

  await test.step("before any lab, the reference stands in", async () => {
    await page.goto("/en/labs/cluster/finale");
    await expect(title).toHaveText(words.start.title(0));
    const navigation = page.getByRole("navigation", { name: messages.en.site.mainNavigation });
    await expect(navigation.locator("[aria-current]")).toHaveCount(1);
    await advanceTo("The reference admission chain let the Deployment in");
    const next = page.locator("[aria-live]").getByRole("link", { name: /Continue with Stage 1/ });
    await expect(next).toHaveAttribute("href", "/en/labs/admission-chain#stage-mutate");
    await expect(button(page, /^Show your/)).toHaveCount(0);
    await expect(button(page, words.closing.download)).toHaveCount(0);
    await expect(finished).toHaveCount(0);
  });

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
    await expect(title).toHaveText(words.start.title(4));
    await expect(main).toBeFocused();
  });

  await test.step("the request stops at each part, and a decision leads to its function", async () => {
    await finishTrack(page);
    await page.goto("/en/labs/cluster/finale");
    await expect(title).toHaveText(words.start.title(5));
    await expect(page.locator("[aria-live]").getByText(words.withDraft)).toHaveCount(5);
    await advanceTo("Your admission chain", "Your Raft", "Your informer", "Your work queue");
    await advanceTo("added 2 tolerations", "Your scheduler chose the node n2");
    await expectAccessibleInBothThemes(page);
    await button(page, words.open("selectHost()", "select_host.ts")).click();
    await expect(dialog.locator("mark")).toContainText("function selectHost");
    await page.keyboard.press("Escape");
    await advanceTo("Your web server is running");
    await expect(page.locator("[data-place=n2] [data-items]")).toContainText("Ready");
  });

  await test.step("their code recovers from each fault", async () => {
    await advanceTo("lost its leader", "Your Raft elected", "one member down", "up to date");
    await advanceTo(
      "missed a deletion",
      "Your informer noticed",
      "found the deletion",
      "recovered",
    );
    await advanceTo(
      "reconcile fails",
      "Your work queue scheduled",
      "until it succeeded",
      "recovered",
    );
    await main.press("Enter");
    await expect(page.getByRole("heading", { name: words.closing.title })).toBeInViewport();
    await expect(finished).toBeInViewport();
  });

  await test.step("the download has all that they wrote, and no reference was requested", async () => {
    const downloading = page.waitForEvent("download");
    await button(page, words.closing.download).click();
    const archive = Object.entries(unzipSync(readFileSync(await (await downloading).path())));
    const written = centralLabs.flatMap((lab) =>
      Object.entries(lab.written)
        .filter(([file, text]) => !sameCode(text, lab.manifest.starter[file]))
        .map(([file, text]) => [`${lab.id}/${file}`, text]),
    );
    const saved = archive.map(([path, bytes]) => [path, strFromU8(bytes)]);
    expect(Object.fromEntries(saved)).toEqual(Object.fromEntries(written));
    expect(requests.filter((url) => url.includes("/solution"))).toEqual([]);
  });

  await test.step("the free cluster runs the same parts", async () => {
    await page.getByRole("link", { name: words.closing.freeCluster }).click();
    await expect(page.getByRole("radio", { name: /: Mine$/ })).toHaveCount(centralLabs.length);
  });
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("a guest taps through the first stops, in Chinese and with reduced motion", async ({
    page,
  }) => {
    const main = page.locator("[data-main]");
    const title = page.locator("[aria-live] h2");
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto("/zh/labs/cluster/finale");
    await expect(title).toHaveText(finaleWords.zh.start.title(0));
    await expect(main).toContainText("kubectl apply");
    for (const text of ["放行了 Deployment", "提交到了 etcd"]) {
      await main.tap();
      await expect(title).toContainText(text);
    }
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      390,
    );
  });
});
