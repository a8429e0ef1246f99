import { expect, test } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { fixReviewWords } from "@/cluster/ui/mission-page/fix-review/words";
import { createAccount } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { runCommand } from "./helpers/terminal";

const words = consoleWords.en;
const review = fixReviewWords.en;

const terminalFold = "Play this with your own kubectl";

test("a mission that does not work in a terminal offers no command for one", async ({ page }) => {
  await page.goto("/en/missions/release-conflicts");
  await expect(page.getByText(review.notice)).toBeVisible();
  await expect(page.getByText(terminalFold)).toHaveCount(0);
});

test("a fix that does not last is improved in the same attempt, and verified", async ({ page }) => {
  await createAccount(page.request);
  // On this seed, the Service selects a label that the pods lack.
  await page.goto("/en/missions/connection-refused?seed=568277");
  const panel = page.getByRole("tabpanel");
  await expect(panel.getByText(review.notice)).toBeVisible();

  await runCommand(page, "kubectl label pods --all team=platform --overwrite; sleep 10");
  await expect(panel.getByText(review.objected)).toBeVisible();
  await expect(panel).toContainText("The fix did not last");

  await test.step("the page shows the command that plays this seed in a terminal", async () => {
    await page.getByText(terminalFold).click();
    const command = "cluster -- --mission connection-refused --seed 568277";
    await expect(page.getByText(command)).toBeVisible();
    await expectAccessibleInBothThemes(page);
  });

  await page.reload();
  await expect(panel.getByText(review.objected)).toBeVisible();
  await runCommand(
    page,
    `kubectl patch $(kubectl get services -o name | grep -v kubernetes) -p '{"spec":{"selector":{"team":null}}}'; sleep 10`,
  );
  await expect(page.getByText(words.missions.passed)).toBeVisible();
  const debrief = page.getByRole("region", { name: review.title });
  await expect(debrief).toContainText(review.yours(2));
  await expect(debrief).toContainText(review.model(1));
  await expect(debrief.getByRole("listitem")).toContainText(["The fix did not last"]);
  await expectAccessibleInBothThemes(page);
  await expect(page.getByText(words.verification.passed)).toBeVisible();
});
