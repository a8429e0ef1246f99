import { expect, test, type Page } from "@playwright/test";
import { createAccount } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { hydrated } from "./helpers/hydrated";
import { openProgressTable } from "./helpers/progress-page";
import { claimGuestWork } from "./helpers/sign-up";
import { screenOf } from "./helpers/terminal";

const lesson = "/en/learn/dockershim";
const prediction = (page: Page, id: string) => page.locator(`[data-prediction="${id}"]`);

test("a reader predicts before seeing, and the answers follow them into an account", async ({
  page,
}) => {
  const order = prediction(page, "call-order");
  const number = prediction(page, "docker-ps");
  const choice = prediction(page, "missing-socket");
  const check = { name: "Check my prediction" };
  await page.goto(lesson);
  await hydrated(order);

  await test.step("an order is given by keyboard, and the reply speaks to it", async () => {
    await expect(order.getByText("ImageStatus")).toBeHidden();
    await order.getByRole("button", check).click();
    await expect(order.getByRole("status")).toHaveText("Select all of them, in order.");
    await order.getByRole("checkbox").first().focus();
    for (const key of Array(4).fill(["Space", "Tab"]).flat()) await page.keyboard.press(key);
    await page.keyboard.press("Enter");
    await expect(order.locator(":focus")).toContainText(
      /Not what you predicted.*Set up the pod and its network → Pull.*begins with the image/,
    );
    await expect(order.getByText("ImageStatus")).toBeVisible();
  });

  await test.step("a number can be skipped, and asked again", async () => {
    await number.getByText("Skip and show the result").click();
    await expect(number.getByText("containers: 2")).toBeVisible();
    await number.getByRole("button", { name: "Predict again" }).click();
    await expect(number.getByText("containers: 2")).toBeHidden();
    await number.getByRole("textbox").fill("2");
    await page.keyboard.press("Enter");
    await expect(number.getByText("You predicted it.")).toBeVisible();
  });

  await test.step("a try-it waits for the answer, and then runs the command", async () => {
    const tryIt = page.getByRole("region", { name: /^Try it/ });
    const runs = tryIt.getByRole("button", { name: /^Run: / });
    await expect(runs).toHaveCount(1);
    await expectAccessibleInBothThemes(page);
    await choice.getByRole("radio", { name: /Pending/ }).check();
    await choice.getByRole("button", check).click();
    await expect(choice.getByText("The scheduler knows nothing")).toBeVisible();
    await expect(runs).toHaveCount(4);
    await runs.nth(1).click();
    await expect(screenOf(tryIt)).toContainText(/monitor\s+1\/1\s+Running/);
  });

  await test.step("the account keeps the answers, apart from the quiz's score", async () => {
    await createAccount(page.request);
    await page.reload();
    await claimGuestWork(page);
    await expect(number.getByRole("textbox")).toHaveValue("2");
    await expect(choice.getByRole("radio", { name: /Pending/ })).toBeChecked();
    await expect(order.getByText("begins with the image")).toBeVisible();
    await expect
      .poll(async () => (await (await page.request.get("/api/progress")).json()).quizAnswers)
      .toHaveLength(3);
    await page.goto("/en/progress");
    await openProgressTable(page);
    await expect(page.getByRole("row", { name: /dockershim/ }).first()).toContainText("not taken");
  });
});

test("a link into a fold opens it, and so does printing", async ({ page }) => {
  await page.goto(lesson);
  await hydrated(prediction(page, "docker-ps"));
  await expect(page.locator("#find-sockets")).toBeHidden();
  await page.evaluate(() => (location.hash = "find-sockets"));
  await expect(page.locator("#find-sockets")).toBeInViewport();

  await page.getByText("See which runtime your nodes use").click();
  await page.locator("#on-kind").getByRole("link", { name: "kind" }).click();
  await expect(page.locator("#kind")).toBeInViewport();

  await expect(page.locator("#changed")).toBeHidden();
  await page.emulateMedia({ media: "print" });
  await expect(page.locator("#changed")).toBeVisible();
});

test("a skip before the page's script has run is kept, but replaces no stored answer", async ({
  page,
}) => {
  const skipped = prediction(page, "call-order");
  const answered = prediction(page, "docker-ps");
  await createAccount(page.request);
  await page.goto(lesson);
  await hydrated(answered);
  await answered.getByRole("textbox").fill("2");
  await page.keyboard.press("Enter");
  const stored = async () => (await (await page.request.get("/api/progress")).json()).quizAnswers;
  await expect.poll(stored).toHaveLength(1);

  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route("**/_next/static/**/*.js", async (route) => {
    await released;
    await route.continue();
  });
  await page.reload({ waitUntil: "commit" });
  for (const one of [skipped, answered]) await one.getByText("Skip and show the result").click();
  release();
  await hydrated(skipped);
  await expect(answered.getByText("You predicted it.")).toBeVisible();
  await expect(skipped.getByRole("button", { name: "Check my prediction" })).toHaveCount(0);
  await expect.poll(stored).toHaveLength(2);

  await page.reload();
  await expect(skipped.getByText("ImageStatus")).toBeVisible();
  await expect(answered.getByRole("textbox")).toHaveValue("2");
});

test("the other language opens at the fold that is being read, and never opens a closed one", async ({
  page,
}) => {
  const toChinese = page.getByRole("link", { name: "中文" });
  // A click by coordinates would scroll the page first.
  const follow = () => toChinese.evaluate((link: HTMLAnchorElement) => link.click());
  const fold = page.locator("details:has(> #find-sockets)");
  const marked = page.locator("nav [aria-current=location]");
  await page.goto(lesson);
  await hydrated(toChinese);
  await fold.evaluate((element) => element.scrollIntoView({ behavior: "instant" }));
  await expect(marked).toHaveAttribute("href", /^#(what-changes|today)$/);
  await follow();
  await expect(page).toHaveURL(/\/zh\/learn\/dockershim#(what-changes|today)$/);

  await page.goto(`${lesson}#find-sockets`);
  await hydrated(toChinese);
  await expect(page.locator("#find-sockets")).toBeInViewport();
  await expect(marked).toHaveAttribute("href", "#what-changes");
  await follow();
  await expect(page).toHaveURL("/zh/learn/dockershim#find-sockets");
  await expect(page.locator("#find-sockets")).toBeInViewport();
});

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false });

  test("a fold opens, and a prediction can be skipped", async ({ page }) => {
    await page.goto(`${lesson}#find-sockets`);
    await expect(page.locator("#find-sockets")).toBeInViewport();
    await prediction(page, "docker-ps").getByText("Skip and show the result").click();
    await expect(page.getByText("containers: 2")).toBeVisible();
  });
});
