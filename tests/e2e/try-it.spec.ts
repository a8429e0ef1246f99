import { expect, test } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import * as messages from "@/lib/i18n/messages/missions";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { hydrated } from "./helpers/hydrated";
import { commandLine, runCommand, screenOf } from "./helpers/terminal";

test("a lesson's cluster loads on the first click, runs its commands in order, and records nothing", async ({
  page,
}) => {
  const words = consoleWords.en;
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));
  await page.goto("/en/learn/capstone", { waitUntil: "networkidle" });
  const tryIt = page.getByRole("region", { name: "Try it: Follow one kubectl apply" });
  const runs = tryIt.getByRole("button", { name: /^Run: / });
  await expect(runs).toHaveCount(3);
  await hydrated(runs.first());
  await tryIt.scrollIntoViewIfNeeded();
  expect(fetched.filter((url) => /_reconcile\/cluster|mission\.json/.test(url))).toEqual([]);

  for (const run of await runs.all()) await run.click();
  await expect(tryIt.getByText(words.tryIt.done)).toBeInViewport();
  await expect(commandLine(tryIt)).toBeInViewport();
  await expectAccessibleInBothThemes(page);

  await test.step("Reset starts an empty cluster, and Run ends a watch", async () => {
    await tryIt.getByRole("button", { name: words.tryIt.reset }).click();
    await expect(tryIt.getByText(words.tryIt.done)).toHaveCount(0);
    await runCommand(tryIt, "clear; kubectl get nodes -w", /n1\s+Ready/);
    await runs.first().click();
    await expect(screenOf(tryIt)).toContainText("guestbook created");
  });

  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain("handoffs");
  expect(fetched.filter((url) => url.includes("/api/submissions"))).toEqual([]);

  await page.emulateMedia({ media: "print" });
  await expect(tryIt.getByText("kubectl get events").first()).toBeVisible();
  await expect(tryIt.getByRole("button")).toHaveCount(0);
});

test("in a window too short for the text and the terminal, Run shows the terminal", async ({
  page,
}) => {
  // A laptop's window at a zoom of 200%.
  await page.setViewportSize({ width: 683, height: 325 });
  await page.goto("/en/learn/capstone");
  const tryIt = page.getByRole("region", { name: "Try it: Follow one kubectl apply" });
  const run = tryIt.getByRole("button", { name: /^Run: / }).first();
  await hydrated(run);
  await run.press("Enter");

  await expect(commandLine(tryIt)).toBeInViewport();
  await expect(screenOf(tryIt)).toContainText("guestbook created");
  await expect(run).toBeFocused();
});

test("a prediction's commands, and the text after it, wait for the answer", async ({ page }) => {
  await page.goto("/en/learn/autoscaling");
  const prediction = page.locator('[data-prediction="load-drops"]');
  const runs = prediction.getByRole("button", { name: /^Run: / });
  const nextText = page.getByText("Ask the HPA to explain its replica count");
  await hydrated(prediction);
  await expect(runs).toHaveCount(0);
  await expect(nextText).toBeHidden();

  await prediction.getByText("Skip and show the result").click();
  await expect(runs).toHaveCount(2);
  await expect(nextText).toBeVisible();
  await expect(prediction.getByText(messages.en.tryIt.runPredicted)).toBeVisible();
  await expect(prediction.locator('[data-part="commands"]')).toBeHidden();
});
