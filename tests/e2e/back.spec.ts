import { expect, type Page, type Route } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { submit } from "./helpers/api";
import { test } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import { referenceOf } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";

const findWarning = (page: Page) => page.getByText(messages.en.site.outOfDate);

async function leaveByLink(page: Page): Promise<void> {
  const link = page.getByRole("banner").locator('a[href="/en/course"]').first();
  await hydrated(link);
  await link.click();
  await page.waitForURL("/en/course");
}

/** Playwright turns the back/forward cache off, so this sends the event of a restored page. */
async function restorePage(page: Page): Promise<void> {
  await page.evaluate(() =>
    dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true })),
  );
}

test("Back warns of an old score until the new one arrives, at the same scroll position", async ({
  classroom,
  newPage,
}) => {
  const student = await newPage({ viewport: { width: 1366, height: 300 } });
  await classroom.enroll(student.request, "Ada");
  await classroom.act("assign", { item: "lab:workqueue", points: 10 });
  await student.goto(`/en${classroom.path}`);
  await leaveByLink(student);
  await submit(student.request, referenceOf("workqueue"));
  await student.context().setOffline(true);
  await Promise.all([student.waitForEvent("requestfailed"), student.goBack()]);
  const row = student.getByRole("row").filter({ hasText: "/10" }).first();
  await expect(row).toContainText("–/10");
  await student.evaluate(() => scrollTo({ top: 60, behavior: "instant" }));
  await expect(findWarning(student)).toBeVisible();
  const refresh = new Promise<Route>((resolve) => void student.route(/_rsc=/, resolve));
  await student.context().setOffline(false);
  const slowResponse = await refresh;
  await expect(findWarning(student)).toBeInViewport({ ratio: 1 });
  await slowResponse.continue();
  await expect(row).toContainText("10/10");
  await expect(findWarning(student)).toHaveCount(0);
  expect(await student.evaluate(() => scrollY)).toBe(60);
});

test("the warning does not follow the student to a public page", async ({ page }) => {
  await page.goto("/en/progress");
  await leaveByLink(page);
  await page.route("**/api/viewer", (route) => route.fulfill({ status: 502 }));
  await page.goBack();
  await expect(findWarning(page)).toBeVisible();
  await leaveByLink(page);
  await expect(findWarning(page)).toHaveCount(0);
});

for (const [name, path] of [
  ["home page", "/en"],
  ["lab", "/en/labs/workqueue"],
] as const) {
  test(`a restored ${name} shows no old assignment in an outage`, async ({
    classroom,
    newPage,
  }) => {
    const student = await newPage();
    await classroom.enroll(student.request, "Ada");
    await classroom.act("assign", { item: "lab:workqueue", points: 10 });
    await preferPlainEditor(student);
    await student.goto(path);
    const status = student.getByText("To do", { exact: true });
    await expect(status).toBeVisible();
    await student.route("**/api/classes/**", (route) => route.abort());
    await restorePage(student);
    await expect(status).toHaveCount(0);
    await student.unroute("**/api/classes/**");
    await restorePage(student);
    await expect(status).toBeVisible();
  });
}

test("a restored page updates its data, and keeps typed text", async ({
  page,
  classroom,
  newPage,
}) => {
  const student = await newPage();
  await classroom.enroll(student.request, "Ada");
  await student.goto("/en");
  const agenda = student.locator("[aria-labelledby=agenda]");
  await expect(agenda).toBeVisible();
  await classroom.act("assign", { item: "lab:workqueue", points: 10 });
  await restorePage(student);
  await expect(agenda.getByRole("listitem")).toHaveCount(1);

  await page.goto(`/en${classroom.path}`);
  const search = page.locator("main input[name=q]");
  await hydrated(search);
  await search.fill("half a name");
  await classroom.act("invite", { name: "Barbara", role: "student" });
  await restorePage(page);
  await expect(page.getByRole("table")).toContainText("Barbara");
  await expect(search).toHaveValue("half a name");
  await expect(search).toBeFocused();
});

test("a restored lesson shows the answers from a later page", async ({ page, context }) => {
  const { check, again } = messages.en.lesson.quiz;
  const findPrediction = (tab: Page) => tab.locator('[data-prediction="docker-ps"]');
  const findQuestion = (tab: Page) => tab.locator("fieldset:has(> ul input[type=radio])").last();
  async function chooseOption(tab: Page, index: number): Promise<void> {
    await findQuestion(tab).getByRole("radio").nth(index).check();
    await findQuestion(tab).getByRole("button", { name: check }).click();
  }
  const later = await context.newPage();
  for (const tab of [page, later]) {
    await tab.goto("/en/learn/dockershim");
    await hydrated(findQuestion(tab));
  }
  await chooseOption(page, 0);
  // No page shows when its answer has been stored, so these checks poll.
  await expect
    .poll(async () => {
      await restorePage(later);
      return findQuestion(later).getByRole("radio").first().isChecked();
    })
    .toBe(true);
  await findQuestion(later).getByRole("button", { name: again }).click();
  await chooseOption(later, 1);
  await findPrediction(later).getByRole("textbox").fill("2");
  await later.keyboard.press("Enter");
  await expect
    .poll(async () => {
      await restorePage(page);
      return findPrediction(page).getByRole("textbox").inputValue();
    })
    .toBe("2");
  await expect(findQuestion(page).getByRole("radio").nth(1)).toBeChecked();
});
