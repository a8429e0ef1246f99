import { expect, test, type Locator } from "@playwright/test";
import { attemptWords } from "@/cluster/ui/attempts/words";
import { consoleWords } from "@/cluster/ui/common/words";
import { incidentWords } from "@/cluster/ui/mission-page/incident/words";
import { timelineWords } from "@/cluster/ui/timeline/words";
import { en as missionList, zh as missions } from "@/lib/i18n/messages/missions";
import { createAccount } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { button } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { comeBackOnline } from "./helpers/online";
import { commandLine, runCommand, screenOf } from "./helpers/terminal";
import { swipe } from "./helpers/touch";

test("an attempt survives the lesson link, a reload, a second tab and starting over", async ({
  page,
  context,
}) => {
  const words = consoleWords.en;
  const attempts = attemptWords.en;

  await test.step("a mission has a page of its own", async () => {
    await page.goto("/en/missions/deploy?seed=1");
    await expect(page.locator("meta[property='og:title']")).toHaveAttribute(
      "content",
      /^Deploy and expose/,
    );
    await expect(page.locator("header nav [aria-current]")).toHaveText("Missions");
    await expect(commandLine(page)).toBeFocused();
    await expect(page.getByText(incidentWords.en.alert.firing)).toBeVisible();
    for (const name of [words.trace.open, words.missions.again, words.missions.variant])
      await expect(button(page, name)).toHaveCount(0);
    await button(page, words.missions.hint).click();
    await runCommand(
      page,
      "echo mine > note.txt; kubectl apply -f guestbook.yaml",
      "guestbook created",
    );
  });

  await test.step("Back from the lesson brings the cluster, the files, the history and the hint", async () => {
    await page.getByRole("link", { name: words.missions.lesson }).click();
    await expect(page).toHaveURL("/en/learn/kubectl-basics");
    await page.goBack();
    await expect(screenOf(page)).toContainText("guestbook created");
    await expect(page.getByRole("tabpanel").getByRole("heading")).toHaveCount(1);
    await page.keyboard.press("ArrowUp");
    await expect(commandLine(page)).toHaveValue(/^echo mine/);
    await runCommand(page, "echo [$(cat note.txt)]", "[mine]");
  });

  await test.step("a second tab continues the attempt, and the first catches up", async () => {
    const second = await context.newPage();
    await second.goto("/en/missions/deploy");
    await expect(screenOf(second)).toContainText("[mine]");
    await runCommand(second, "kubectl scale deploy guestbook --replicas=5", "guestbook scaled");
    await second.close();
    await expect(page.getByText(attempts.stops["other-tab"])).toBeVisible();
    await button(page, attempts.continueHere).click();
    await expect(screenOf(page)).toContainText("guestbook scaled");
  });

  await test.step("after starting over, the earlier attempt can still be completed", async () => {
    await button(page, words.missions.again).click();
    await runCommand(page, "kubectl get deploy guestbook", "not found");
    await button(page, attempts.list.open).click();
    await expect(page.getByRole("dialog").getByRole("listitem")).toHaveCount(2);
    await button(page, attempts.list.resume).click();
    await expect(screenOf(page)).not.toContainText("not found");
    await runCommand(
      page,
      "kubectl expose deploy guestbook --port=80 --target-port=8080; sleep 30",
      "guestbook exposed",
    );
    await expect(page.getByText(words.missions.passed)).toBeVisible();
    await page.reload();
    await expect(page.getByText(words.missions.passed)).toBeVisible();
    await expect(page.getByText(`${attempts.commands(4)} · 1 hint`)).toBeVisible();
  });

  await test.step("the first win brings all controls, and an invitation to rewind", async () => {
    await expect(button(page, words.trace.open)).toBeVisible();
    await button(page, words.missions.explore.goBack).click();
    await expect(page.getByRole("slider", { name: timelineWords.en.slider })).toHaveAttribute(
      "aria-valuetext",
      /just before echo mine/,
    );
  });
});

test("a withheld hint is not counted, and a mission that was completed offline is verified later, on any page", async ({
  page,
}) => {
  const words = consoleWords.en;
  await createAccount(page.request);
  await page.route("**/api/submissions", (route) => route.abort());
  await page.route("**/hints.json", (route) =>
    route.fulfill({ status: 403, contentType: "text/plain", body: "A class is holding an exam." }),
  );
  await page.goto("/en/missions/deploy?seed=1");
  await runCommand(page, "k apply -f guestbook.yaml", "guestbook created");
  await button(page, words.missions.hint).click();
  await expect(page.getByText(words.missions.hintsUnavailable)).toBeVisible();
  await runCommand(
    page,
    "k scale deploy guestbook --replicas=5; k expose deploy guestbook --port=80 --target-port=8080; sleep 30",
  );
  await expect(page.getByText(words.verification.problems.offline)).toBeVisible();
  const facts = page.getByText(attemptWords.en.commands(2)).last();
  await expect(facts).toContainText(incidentWords.en.hints(0));
  await page.getByRole("link", { name: words.missions.all }).click();
  const card = page.getByRole("listitem").filter({ hasText: "Deploy and expose" });
  await expect(card).toContainText(missionList.done);

  await page.unrouteAll();
  await comeBackOnline(page);
  await expect(card).toContainText(missionList.verified);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("a mission is found with filters, and completed with the key bar", async ({ page }) => {
    const words = consoleWords.zh;
    await page.goto("/zh/about");
    await page.getByRole("banner").getByRole("link", { name: missions.title }).tap();
    const cards = page.getByRole("main").getByRole("listitem");
    const withBadge = cards.filter({ hasText: missions.needsCode });
    await expect(withBadge.first()).toBeVisible();
    await hydrated(button(page, missions.filters.terminal));
    await button(page, missions.filters.terminal).tap();
    await expect(page).toHaveURL("/zh/missions?kind=terminal");
    await page.reload();
    await expect(withBadge).toHaveCount(0);
    await cards.getByRole("link", { name: "部署并对外提供服务" }).tap();

    const input = commandLine(page);
    await hydrated(input);
    await expect(input).toBeInViewport({ ratio: 1 });
    await expect(button(page, "Tab")).toBeInViewport({ ratio: 1 });
    const tap = async (...names: string[]) => {
      for (const name of names) await button(page, name).tap();
    };
    await tap("kubectl", "apply -f", "guestbook.yaml", words.terminal.run);
    await expect(screenOf(page)).toContainText("guestbook created");
    await tap("kubectl", "get", "events", words.terminal.run, words.terminal.previous);
    await expect(input).toHaveValue(/^kubectl get events/);
    const screen = screenOf(page);
    const scroller = page.locator("[data-wraps]");
    const width = async () => (await screen.boundingBox())?.width;
    await expect.poll(width).toBeGreaterThan(390);
    await swipe(scroller, { x: -120 });
    await expect.poll(() => scroller.evaluate((box) => box.scrollLeft)).toBeGreaterThan(0);
    await expectAccessible(page);
    await tap(words.terminal.wrap);
    await expect.poll(width).toBeLessThanOrEqual(390);

    await input.fill("seq 100 200");
    await tap(words.terminal.run);
    await expect(screen).toContainText("199200");
    await swipe(scroller, { y: 100 });
    await expect(screen).not.toContainText("199200");

    await input.fill("k scale deploy guestbook --replicas=5; k expose deploy gue");
    await tap("Tab");
    await expect(input).toHaveValue(/guestbook $/);
    await input.pressSequentially("--port=80 --target-port=8080; sleep 30");
    await tap(words.terminal.run);
    await expect(page.getByText(words.missions.passed)).toBeInViewport();
    await expect(input).toBeInViewport({ ratio: 1 });

    const heightOf = async (box: Locator) => (await box.boundingBox())?.height;
    await expect.poll(() => heightOf(page.getByRole("tabpanel"))).toBeGreaterThan(380);
    await input.fill("why deployment guestbook");
    await tap(words.terminal.run);
    await expect.poll(() => heightOf(scroller)).toBeGreaterThan(380);
    await expect(screen).toContainText("简而言之");
    await tap(words.missions.back, words.missions.explore.goBack, words.missions.back);
    await expect(page.getByText(words.missions.passed)).toBeInViewport();
  });
});
