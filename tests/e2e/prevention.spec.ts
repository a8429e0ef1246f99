import { expect, test } from "@playwright/test";
import { attemptWords } from "@/cluster/ui/attempts/words";
import { consoleWords } from "@/cluster/ui/common/words";
import { preventionWords } from "@/cluster/ui/mission-page/prevention/words";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { runCommand, screenOf } from "./helpers/terminal";

const { clock, missions } = consoleWords.en;
const words = preventionWords.en;

// On this seed, the route reflectors are selected by the label that the upgrade removes.
const address = "/missions/down-after-upgrade?seed=1";
const selector = "has(node-role.kubernetes.io/control-plane)";
const fix = [
  `kubectl patch bgppeer core-peering --type=merge -p '{"spec":{"peerSelector":"${selector}"}}'`,
  `kubectl patch configmap upgrade -p '{"data":{"state":"running"}}'`,
  "sleep 25",
].join("; ");

test("after a mission, its seed is played again with and without the prevention", async ({
  page,
}) => {
  const dialog = page.getByRole("dialog", { name: words.rerun });
  const section = page.getByRole("region", { name: words.title });
  const skip = () => dialog.getByRole("button", { name: clock.skip(1), exact: true }).click();

  await test.step("the prevention appears only when the mission is complete", async () => {
    await page.goto(`/en${address}`);
    await expect(page.getByRole("timer")).toHaveText(/\d:\d\d/);
    await expect(section).toHaveCount(0);
    const mission = await page.request.get("/en/missions/down-after-upgrade/mission.json");
    expect(await mission.text()).not.toContain("prevention");
    await runCommand(page, fix);
    await expect(page.getByText(missions.passed)).toBeVisible();
    await expect(section).toContainText(selector);
  });

  await test.step("with it, the trigger causes no outage", async () => {
    await section.getByRole("button", { name: words.apply }).click();
    await expect(dialog.getByRole("timer")).toHaveText(/\d:\d\d/);
    await expect(screenOf(dialog)).toContainText("core-peering patched");
    await skip();
    await expect(dialog.getByText(words.phases.quiet)).toBeVisible();
    await expect(screenOf(dialog)).toContainText("node/n3");
    await expectAccessibleInBothThemes(page);
  });

  await test.step("without it, the outage happens again", async () => {
    await dialog
      .getByRole("combobox", { name: words.choice })
      .selectOption({ label: words.omitted });
    await expect(dialog.getByText(words.phases.outage)).toBeVisible();
    await runCommand(dialog, "ssh n3 calicoctl node status", "No IPv4 peers found");
    await dialog.getByRole("button", { name: words.close, exact: true }).click();
    await expect(dialog).toHaveCount(0);
  });

  await test.step("the saved attempt is unchanged and the only one, and its prevention is in Chinese too", async () => {
    const { list, commands } = attemptWords.zh;
    await page.goto(`/zh${address}`);
    await expect(page.getByText(consoleWords.zh.missions.passed)).toBeVisible();
    const chinese = page.getByRole("region", { name: preventionWords.zh.title });
    await expect(chinese).toContainText("标准配置");
    await expect(chinese.getByRole("button", { name: preventionWords.zh.apply })).toBeVisible();
    await page.getByRole("button", { name: list.open, exact: true }).click();
    const attempts = page.getByRole("dialog").getByRole("listitem");
    await expect(attempts).toHaveCount(1);
    await expect(attempts).toContainText(commands(1));
  });
});
