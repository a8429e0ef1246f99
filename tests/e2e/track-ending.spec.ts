/** The end of a track: its ending, its summary, and the way to the next track. */
import { expect, test, type Page } from "@playwright/test";
import { openBuilt } from "@/lib/content/store/built";
import { breakItId } from "@/lib/contract/break-it";
import type { Track, TrackStep } from "@/lib/contract/track";
import { en as words, zh } from "@/lib/i18n/messages/track-summary";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { advanceTo } from "./helpers/finale";
import { hydrated } from "./helpers/hydrated";
import { seedProgress } from "./helpers/progress-page";

const { tracks } = await openBuilt().course("en");
const suggestion = (page: Page) => page.locator("[data-next-step]:visible");
const section = (page: Page, name: string) => page.getByRole("region", { name });
const card = (page: Page, { id }: Track) => page.locator(`li:has(h3 a[href$="/tracks/${id}"])`);
const findTrack = (id: string): Track => tracks.find((track) => track.id === id)!;

async function startTrack(page: Page, { id }: Track): Promise<void> {
  await page.goto(`/en/tracks/${id}`);
  await hydrated(suggestion(page));
  await suggestion(page).click();
}

/** Records the steps as done, and ends on the progress page. */
async function doSteps(page: Page, steps: readonly TrackStep[]): Promise<void> {
  const lessons = steps.filter(({ kind }) => kind === "lesson").map(({ id }) => id);
  const stages = steps.flatMap(({ kind, id, stages, allStages }) => {
    if (kind === "mission") return `cluster/${id}`;
    return (stages ?? allStages ?? []).map((stage) => `${id}/${stage.id}`);
  });
  const passes = steps.flatMap(({ kind, id }) => (kind === "break-it" ? breakItId(id, 1) : []));
  await page.goto("/en/progress");
  await seedProgress(page, { lessons, stages, passes });
}

test("a track leads through a finale's chapter to its summary, and on to the next track", async ({
  page,
}) => {
  const track = findTrack("consensus");
  const summary = `/en/tracks/${track.id}/summary`;
  await startTrack(page, track);

  await test.step("a student who comes early sees what is left", async () => {
    await doSteps(page, track.steps.slice(0, -1));
    await expect(suggestion(page)).toHaveAttribute("href", track.steps.at(-1)!.href);
    await page.goto(summary);
    await expect(page.getByText(words.unfinished)).toBeVisible();
    await expect(section(page, words.left).getByRole("link")).toHaveText([
      track.steps.at(-1)!.title,
    ]);
  });

  await test.step("the last step leads to the ending, and that to the summary", async () => {
    await doSteps(page, track.steps.slice(-1));
    await expect(suggestion(page)).toHaveAttribute("href", track.ending!.href);
    await suggestion(page).click();
    await page.getByRole("radio", { name: ", the leader" }).check();
    await page.locator("[data-choices=answers] input").first().check();
    await expect(page.getByRole("link", { name: track.title })).toBeVisible();
    await advanceTo(page, "lost its leader", "as the new leader", "one member down", "up to date");
    await page.locator("[data-main]").click();
    await expect(page).toHaveURL(summary);
    await expect(page.getByText(words.finished)).toBeVisible();
    await expect(section(page, words.left)).toHaveCount(0);
    const labs = track.steps.filter(({ kind }) => kind === "lab").map(({ title }) => title);
    const built = section(page, words.built).getByRole("heading", { level: 3 });
    await expect(built).toContainText([...new Set(labs)]);
    await expectAccessibleInBothThemes(page);
  });

  await test.step("the next track starts at its first step that is not done", async () => {
    const suggested = section(page, words.next);
    await expect(suggested).toContainText(/hours? left/);
    const title = await suggested.getByRole("heading", { level: 3 }).getByRole("link").innerText();
    const next = tracks.find((each) => each.title === title)!;
    await suggestion(page).click();
    await expect(page.getByRole("link", { name: /^Step \d+ of/ })).toContainText(next.title);
    const opened = new URL(page.url()).pathname;
    await page.goto(`/en/tracks/${next.id}`);
    await expect(suggestion(page)).toHaveText(/^Continue/);
    const open = page.locator("main ol > li").filter({ hasNotText: /(done|skipped)$/ });
    await expect(open.first().getByRole("link")).toHaveAttribute("href", opened);
    await expect(suggestion(page)).toHaveAttribute("href", opened);
    await page.goto("/en/course");
    await expect(card(page, track)).toContainText("Finished");
    await expect(card(page, next)).toContainText(/Your track.*hours? left/);
  });
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, reducedMotion: "reduce" });

  test("a final incident is marked, and then leads to the summary", async ({ page }) => {
    const track = findTrack("weekend");
    await startTrack(page, track);
    await doSteps(page, track.steps.slice(0, -1));
    await page.goto(`/en/tracks/${track.id}`);
    const incident = page.locator(`main a[href="${track.ending!.href}"]`).last();
    await expect(incident.locator("..")).toContainText("The track ends with this incident");
    await expect(page.locator("main")).not.toContainText("Finale");
    await doSteps(page, track.steps.slice(-1));
    await page.goto("/zh");
    await expect(suggestion(page)).toHaveAttribute("href", `/zh/tracks/${track.id}/summary`);
    await suggestion(page).tap();
    await expect(page.getByText(zh.finished)).toBeInViewport();
    await expect(section(page, zh.ending).getByRole("link")).toHaveAttribute("href", /drain$/);
    const missions = track.steps.filter(({ kind }) => kind === "mission" || kind === "break-it");
    await expect(section(page, zh.solved).getByRole("link")).toHaveCount(missions.length);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  });
});
