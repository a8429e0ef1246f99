import { expect, test, type Page } from "@playwright/test";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { showFigure } from "@/scripts/dev-tools/show-figure";
import { expectAccessibleFromTop } from "./helpers/axe";

const words = traceMessages.en;

/** The Raft lesson's cluster, running in the page. */
async function cluster(page: Page) {
  await page.goto("/en/learn/raft-election");
  const figure = page.locator('[data-figure="raft-election"]');
  await showFigure(figure);
  return figure;
}

const time = async (figure: Awaited<ReturnType<typeof cluster>>) =>
  Number((await figure.locator("output").innerText()).replace(/\D/g, ""));

test("a lesson's simulation opens on a step of its story, and tells the story from its start", async ({
  page,
}) => {
  await page.clock.install({ time: "2030-01-01" });
  const figure = await cluster(page);
  const step = figure.locator("[aria-current=step]");
  const picture = figure.getByRole("group", { name: words.scenario.picture });
  const button = (name: string) => figure.getByRole("button", { name, exact: true });
  await expect(step).toContainText("each votes for n2");
  await expect(picture).toContainText("candidate", { useInnerText: true });
  await expect(button(`n3: ${words.scenario.crash}`)).toHaveCount(0);
  await expectAccessibleFromTop(page);

  await figure.getByRole("radio", { name: "The leader crashes" }).check();
  await expect(step).toContainText("n1 is the first to time out");
  await button(words.scenario.back).click();
  await expect(figure.getByRole("status")).toHaveText(/^The leader, n2, crashes/);
  await expect(picture).toContainText("n2 is down", { useInnerText: true });
  await expect(button(words.scenario.back)).toHaveAttribute("aria-disabled", "true");

  await figure.getByRole("radio", { name: "The first election" }).check();
  await expect(step).toContainText("each votes for n2");
  await page.clock.pauseAt("2030-01-02");
  await button(words.play.play).click();
  const stepAfter = async (ms: number) => {
    await page.clock.runFor(ms);
    return step.innerText();
  };
  await expect.poll(() => stepAfter(100)).toContain("Five followers have no leader");
  await expect.poll(() => stepAfter(5_000), { intervals: [0] }).toContain("no new election starts");
  await page.clock.runFor(5_000);
  await expect(button(words.play.play)).toBeVisible();
});

test("a lesson's simulation is accessible, tells the past only, and does what the reader does to it", async ({
  page,
}) => {
  const figure = await cluster(page);
  await figure.getByRole("button", { name: words.scenario.more }).click();
  await expectAccessibleFromTop(page);

  await test.step("nothing is told of what has not happened yet", async () => {
    await figure.getByRole("radio", { name: words.picture }).check();
    await figure.getByRole("slider").focus();
    await page.keyboard.press("ArrowRight");
    const now = await time(figure);
    await figure.getByRole("radio", { name: words.table }).check();
    const times = await figure.getByRole("row").getByRole("button").allInnerTexts();
    expect(times.length).toBeGreaterThan(0);
    for (const text of times)
      expect(Math.floor(Number(text.replace(/[^\d.]/g, "")))).toBeLessThanOrEqual(now);
  });

  await test.step("it runs live, and what the reader does to it happens and stays done", async () => {
    const start = await time(figure);
    await figure.getByRole("button", { name: words.play.play, exact: true }).click();
    await expect.poll(() => time(figure)).toBeGreaterThan(start);
    await figure.getByRole("button", { name: words.play.pause, exact: true }).click();

    const before = await time(figure);
    const tab = (name: string) => figure.getByRole("radio", { name, exact: true }).check();
    await tab(words.scenario.actionsTab);
    await figure.getByRole("button", { name: `n3: ${words.scenario.crash}` }).click();
    await expect(
      figure.getByRole("button", { name: `n3: ${words.scenario.restart}` }),
    ).toBeVisible();
    await expect(figure).toContainText(words.scenario.mine);
    expect(await time(figure)).toBe(before + 1);
    // A later event may begin a new page of the table.
    await tab(words.table);
    await expect(figure.getByRole("row").filter({ hasText: "n3 crashes" })).toBeVisible();

    await tab(words.scenario.actionsTab);
    await figure.getByRole("checkbox", { name: "n1" }).check();
    await figure.getByRole("checkbox", { name: "n2" }).check();
    await figure.getByRole("button", { name: `${words.scenario.cut}: n1, n2` }).click();
    await tab(words.table);
    await expect(
      figure
        .getByRole("row")
        .filter({ hasText: "A fault begins: n1, n2 are cut off from n3, n4, n5" }),
    ).toBeVisible();
    await tab(words.scenario.actionsTab);
    await expect(
      figure.getByRole("button", { name: `n3: ${words.scenario.restart}` }),
    ).toBeVisible();
    await expect(figure.getByRole("button", { name: words.scenario.heal })).toHaveAttribute(
      "aria-disabled",
      "false",
    );

    await figure.getByRole("button", { name: words.scenario.reset }).click();
    await expect(figure.getByRole("button", { name: `n3: ${words.scenario.crash}` })).toBeVisible();
    await expect(figure).not.toContainText(words.scenario.mine);
  });
});
