import { expect, test } from "@playwright/test";
import { finaleWords } from "@/cluster/ui/finale/words";
import { nodeLabs, nodeTrack } from "@/tests/tracks/node-work";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { advanceTo } from "./helpers/finale";
import { finishedTrackFile, loadWork } from "./helpers/finished-track";

const words = finaleWords.en;

test("a guest who has done the node's track starts a pod, crashes it, and sees it come back", async ({
  page,
}) => {
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  const title = page.locator("[aria-live] h2");
  const predict = (name: string) => page.getByRole("radio", { name }).check();

  await test.step("the track's stages give the pod a disk, an address and a container", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await loadWork(page, finishedTrackFile({}, { track: nodeTrack, labs: nodeLabs }));
    await page.goto("/en/labs/cluster/finale/node");
    await expect(title).toHaveText(words.start.title(5, 5));
    await expect(page.locator("[data-main]")).toContainText("kubectl apply");
    await advanceTo(page, "Your CSI driver created");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      390,
    );
    await page.setViewportSize({ width: 1366, height: 650 });
    await advanceTo(page, "Your kubelet", "Your CSI driver mounted");
    await advanceTo(page, "Your CNI plugin gave the pod 10.128.2.2", "Your runtime");
    await expect(page.locator("[data-place=pod]")).toContainText(/10\.128\.2\.2.*nginx.*vol-1/);
    await button(page, words.open("bundleOf()", "bundle.ts")).click();
    await expect(page.getByRole("dialog").locator("mark")).toContainText("function bundleOf");
    await page.keyboard.press("Escape");
    await expectAccessibleInBothThemes(page);
    await advanceTo(page, "Your kube-proxy", "Your pod served its first page");
  });

  await test.step("the run judges each prediction", async () => {
    await advanceTo(page, "Crash");
    await predict("at a new IP address");
    await advanceTo(page, "is dead", "Your kubelet replaced", "serves its page");
    await expect(page.getByText(words.question.wrong)).toBeVisible();
    await advanceTo(page, "Crash loop");
    await predict("longer than the first");
    await advanceTo(page, "held the restart back", "out of the Service", "restarted", "its page");
    await expect(page.getByText(words.question.right)).toBeVisible();
    await advanceTo(page, "Replace the pod");
    await predict("Only the page");
    await advanceTo(page, "stopped", "detached", "mounted", "10.128.2.3", "the old page");
    await expect(page.getByText(words.question.right)).toBeVisible();
  });

  await test.step("drafts without new code leave the run as it is", async () => {
    await button(page, words.draft.run).click();
    await expect(page.getByText(words.draft.same)).toBeVisible();
    await expect(title).toContainText("the old page");
  });

  await page.locator("[data-main]").press("Enter");
  await expect(page).toHaveURL("/en/tracks/node/summary");
  expect(requests.filter((url) => url.includes("/solution"))).toEqual([]);
});
