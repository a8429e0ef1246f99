import { expect, test, type Page } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { en as words } from "@/lib/i18n/messages/daily-review";
import { createAccount } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { expectStoredAnswers } from "./helpers/stored-answers";
import { runCommand, screenOf } from "./helpers/terminal";
import { watchForProblems } from "./helpers/watch-for-problems";
import { waitForPass } from "./helpers/progress-page";
import { claimGuestWork } from "./helpers/sign-up";

const link = (page: Page, name: string) => page.getByRole("link", { name, exact: true });
const heading = (page: Page, name: string) => page.getByRole("heading", { name, exact: true });
const moveClock = (page: Page, days: number) =>
  page.clock.setSystemTime(Date.now() + days * 25 * 3_600_000);

test("what a reader missed in a lesson comes back the next day, once", async ({
  page,
  context,
  baseURL,
}) => {
  const problems = watchForProblems(page, baseURL ?? "");
  const fetched: string[] = [];
  context.on("request", (request) => {
    const file = /\/review\/(.*\.json)$/.exec(request.url())?.[1];
    if (file) fetched.push(file);
  });
  const question = page.getByRole("group", { name: /Your team builds images/ });
  const wrongOption = question.locator("input:not([value=nothing])").first();

  await test.step("a first visit has nothing to review", async () => {
    await page.goto("/en");
    await hydrated(page.locator("[data-next-step]").first());
    expect(fetched).toEqual([]);
    await link(page, words.title).click();
    await expect(heading(page, words.nothingMet.title)).toBeVisible();
  });

  await test.step("the reader skips a prediction, and misses a question", async () => {
    await page.goto("/en/learn/dockershim");
    const prediction = page.locator("[data-prediction=docker-ps]");
    await hydrated(prediction);
    await prediction.getByText("Skip and show the result").click();
    await expectStoredAnswers(page, 1);
    await wrongOption.check();
    await question.getByRole("button", { name: "Check" }).click();
    await expectStoredAnswers(page, 2);
    await page.goto("/en/review");
    await expect(heading(page, words.nothingDue.title)).toBeVisible();
  });

  await test.step("the next day, the home page offers both", async () => {
    await moveClock(page, 1);
    await page.goto("/en");
    await expect(page.getByRole("region", { name: words.offer.title })).toContainText(
      "2 questions",
    );
    await link(page, words.offer.start).click();
    await expect(heading(page, words.position(1, 2))).toBeVisible();
  });

  await test.step("the prediction has its context, and a second tab does not ask it again", async () => {
    const second = await context.newPage();
    await second.goto("/en/review");
    await expect(second.getByText("dockershim was the adapter")).toBeVisible();
    await page.bringToFront();
    await page.getByRole("main").getByRole("textbox").fill("1");
    await page.keyboard.press("Enter");
    await expect(page.locator(":focus")).toContainText("Not quite.");
    await expect(page.getByText("Something has to hold the pod’s address")).toBeVisible();
    await expect(page.getByRole("link", { name: /^An adapter for Docker/ })).toHaveAttribute(
      "href",
      "/en/learn/dockershim#shim",
    );
    await expect(heading(second, words.position(2, 2))).toBeVisible();
    await second.close();
    await expectAccessibleInBothThemes(page);
    await button(page, words.next).click();
    await expect(heading(page, words.position(2, 2))).toBeFocused();
  });

  await test.step("the session survives a reload, and ends with the next step", async () => {
    await page.reload();
    await question.locator("input[value=nothing]").check();
    await button(page, "Check").click();
    await expect(question.getByText("Correct.", { exact: true })).toBeVisible();
    await button(page, words.finish).click();
    await expect(heading(page, words.end.title)).toBeFocused();
    await page.reload();
    await expect(heading(page, words.end.title)).toBeVisible();
    await expect(page.getByText(words.end.knew(1, 2))).toBeVisible();
    await expect(page.getByText(words.end.missed(1))).toBeVisible();
    await expect(link(page, "An adapter for Docker")).toBeVisible();
    await expect(page.locator("[data-next-step]")).toBeVisible();
    expect(new Set(fetched)).toEqual(new Set(["outline.json", "questions/dockershim.json"]));
  });

  await test.step("the review joins an account, and the lesson's answer is as it was", async () => {
    await createAccount(page.request);
    await page.reload();
    await claimGuestWork(page);
    await expect(heading(page, words.end.title)).toBeVisible();
    await expect
      .poll(async () => (await page.request.get("/api/review")).json())
      .toMatchObject({
        reviews: [
          { item: "dockershim/images", answers: [{ result: "right" }] },
          { item: "dockershim/predict:docker-ps", answers: [{ result: "wrong" }] },
        ],
      });
    await page.goto("/en/learn/dockershim");
    await expect(wrongOption).toBeChecked();
  });
  expect(problems).toEqual([]);
});

test("a solved mission comes back without its name, and leaves the saved attempt alone", async ({
  page,
}) => {
  const { missions } = consoleWords.en;
  const title = "Deploy and expose";
  const screen = screenOf(page);
  const deploy = "kubectl apply -f guestbook.yaml; kubectl scale deploy guestbook --replicas=5";
  const expose = "kubectl expose deploy guestbook --port=80 --target-port=8080; sleep 20";

  await page.goto("/en/missions/deploy?seed=1");
  await runCommand(page, `${deploy}; ${expose}`);
  await expect(page.getByText(missions.passed)).toBeVisible();
  await waitForPass(page, "cluster", "deploy");
  await button(page, missions.again).click();
  await runCommand(page, "echo practice-$((1 + 1))");
  await expect(screen).toContainText("practice-2");

  await moveClock(page, 8);
  await link(page, missions.all).click();
  await link(page, words.title).click();
  await link(page, words.mission.start).click();
  await runCommand(page, deploy);
  await expect(screen).toContainText("guestbook scaled");
  await expect(page).toHaveURL("/en/review/mission");
  await expect(page).toHaveTitle(/^Review/);
  await expect(page.getByText(title)).toHaveCount(0);

  await link(page, words.mission.back).click();
  await link(page, words.mission.start).click();
  await expect(screen).toContainText("guestbook scaled");
  await runCommand(page, expose);
  await expect(heading(page, title)).toBeVisible();
  await link(page, words.mission.finish).click();
  await expect(heading(page, words.end.title)).toBeVisible();

  await page.goto("/en/missions/deploy");
  await expect(screen).toContainText("practice-2");
});
