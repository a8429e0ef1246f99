import { expect, test } from "@playwright/test";
import { attemptWords } from "@/cluster/ui/attempts/words";
import { consoleWords } from "@/cluster/ui/common/words";
import { createAccount } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { button } from "./helpers/controls";
import { commandLine, pauseCluster, runCommand, screenOf } from "./helpers/terminal";

const words = consoleWords.en;

test("a slow student is told of the paused clock, warned of the limit, and verified", async ({
  page,
}) => {
  await createAccount(page.request);
  await page.goto("/en/missions/deploy?seed=1");
  await pauseCluster(page);

  await test.step("there is one clock, with its limit", async () => {
    const times = async () => (await page.getByRole("main").innerText()).match(/\b\d+:\d\d\b/g);
    await expect.poll(times).toEqual([await page.getByRole("timer").innerText(), "45:00"]);
  });

  await test.step("a command that needs the clock says so", async () => {
    await runCommand(page, "kubectl wait --for=delete node/n1 --timeout=2s; echo end-$((1))");
    const note = page.getByRole("status").filter({ hasText: words.terminal.paused });
    await button(note, words.terminal.resume).click();
    await expect(screenOf(page)).toContainText("end-1");
    await expect(note).toHaveCount(0);
    await expect(commandLine(page)).toBeFocused();
  });

  await test.step("the warning comes in time to finish", async () => {
    const { nearTime } = attemptWords.en.warnings;
    await runCommand(page, "sleep 35m; echo end-$((2))");
    // A busy machine needs minutes to simulate that, so only the test's own timeout applies.
    await expect(screenOf(page)).toContainText("end-2", { timeout: 0 });
    await expect(page.getByRole("alert").filter({ hasText: nearTime })).toBeInViewport();
    await expectAccessible(page);
    await runCommand(
      page,
      "k apply -f guestbook.yaml; k scale deploy guestbook --replicas=5; k expose deploy guestbook --port=80 --target-port=8080; sleep 30",
    );
    await expect(page.getByText(words.verification.passed)).toBeVisible();
    await expect(page.getByText(nearTime)).toHaveCount(0);
  });
});

test("wrapped lines are copied as they were printed", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.setViewportSize({ width: 500, height: 900 });
  await page.goto("/en/labs/cluster");
  const indented = `  ${"some words ".repeat(9)}${"x".repeat(70)}`;
  const line = `echo '${indented}'; echo '  last'-$((1))`;
  // The table makes the screen wider than its visible part.
  await runCommand(page, "kubectl get nodes -o wide", "n3");
  await runCommand(page, line, "last-1");
  const rows = screenOf(page).locator("> div");
  const first = (await rows.filter({ hasText: "$ echo" }).boundingBox())!;
  const last = (await rows.filter({ hasText: "last-1" }).boundingBox())!;
  await page.mouse.move(last.x + 200, last.y + last.height / 2);
  await page.mouse.down();
  await page.mouse.move(first.x + 1, first.y + first.height / 2, { steps: 4 });
  await page.mouse.up();

  const clipboard = () => page.evaluate("navigator.clipboard.readText()");
  const printed = `$ ${line}\n${indented}\n  last-1`;
  // The browser's menu copies in this way.
  await page.evaluate("document.execCommand('copy')");
  await expect.poll(clipboard).toBe(printed);
  await page.evaluate("navigator.clipboard.writeText('')");
  await page.keyboard.press("ControlOrMeta+c");
  await expect.poll(clipboard).toBe(printed);
});
