import { readFileSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";
import { timelineWords } from "@/cluster/ui/timeline/words";
import { openerWords } from "@/cluster/ui/why/opener-words";
import { pictureWords } from "@/cluster/ui/why/words";
import lab from "@/labs/leader-lease/lab";
import { messages } from "@/lib/i18n/messages";
import { expectAccessible, expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";
import { pauseCluster, runCommand, screenOf } from "./helpers/terminal";
import { waitForPass } from "./helpers/progress-page";

const words = pictureWords.en;
const itemsOf = (page: Page, name = words.steps) =>
  page.getByRole("list", { name, exact: true }).locator("> li");

async function openPicture(page: Page, line: string): Promise<void> {
  await runCommand(page, line);
  await button(page, openerWords.en.picture).press("Enter");
}

test("the chain of why opens as a picture, and leads to the source, a lesson and other objects", async ({
  page,
  context,
}) => {
  await page.goto("/en/labs/cluster");
  const dialog = page.getByRole("dialog");
  const steps = itemsOf(page);
  await pauseCluster(page);
  await runCommand(page, "kubectl taint node n2 team=other:NoSchedule");
  await runCommand(page, "kubectl create deployment web --image=web; sleep 5");
  await openPicture(page, "why $(kubectl get pods -o name)");

  await test.step("the steps are in order, with the node that the scheduler rejected", async () => {
    await expect(steps).toContainText([
      /You ran kubectl create deployment web/,
      /The Deployment controller created replicaset.*Had seendeployment\/web v\d+/,
      /The ReplicaSet controller created pod/,
      /The scheduler assigned/,
      /running and ready/,
    ]);
    await expect(dialog.getByRole("list", { name: words.nodes.label })).toContainText(
      /n2 rejected.*untolerated taint/,
    );
  });

  const creation = steps.filter({ hasText: "The ReplicaSet controller created" });
  await test.step("a step shows the line that made its write, and opens its lesson", async () => {
    await button(creation, /^Source:/).click();
    await expect(creation.locator("mark")).toContainText(".create(pod)");
    await expect(creation.locator("mark")).toBeInViewport();
    await expectAccessibleInBothThemes(page);
    const opening = context.waitForEvent("page");
    await creation.getByRole("link", { name: /^Lesson:/ }).click();
    const lesson = await opening;
    await expect(lesson.locator(":target")).toHaveId("controller");
    await lesson.close();
  });

  await test.step("a step's object has its own answer and its history", async () => {
    await button(creation, /^step \d$/).press("Enter");
    await expect(steps.filter({ hasText: "The Deployment controller created" })).toBeFocused();
    await button(dialog, "why deployment/web").press("Enter");
    await expect(dialog).toHaveAccessibleName("why deployment/web");
    await button(dialog, words.history).press("Enter");
    await expect(itemsOf(page, words.versions).last()).toContainText(
      /Deployment controller.*\.status\.readyReplicas Before: 0 After: 1/,
    );
    await expectAccessibleInBothThemes(page);
    await button(dialog, words.back).press("Enter");
    await expect(steps.first()).toContainText("You ran");
    await page.keyboard.press("Escape");
    await expect(button(page, openerWords.en.picture)).toBeFocused();
  });

  await test.step("a reference opens only after a warning", async () => {
    await openPicture(page, "why lease/kube-scheduler -n kube-system");
    await button(steps.first(), /^Source:/).click();
    await expect(dialog.getByText(words.source.reference)).toBeVisible();
    await expect(dialog.locator("mark")).toHaveCount(0);
    await button(dialog, words.source.open).click();
    await expect(dialog.locator("mark")).toContainText("create(");
    await page.keyboard.press("Escape");
  });

  await test.step("a pod that is selected in the past is explained as it was then", async () => {
    await runCommand(page, "kubectl delete deployment web; sleep 5");
    const pod = button(page, /^web-/);
    await expect(pod).toHaveCount(0);
    const slider = page.getByRole("slider", { name: timelineWords.en.slider });
    await slider.press("PageUp");
    await expect(slider).toHaveAttribute("aria-valuetext", /just before kubectl delete/);
    await pod.press("Enter");
    await expect(dialog.getByRole("status")).toContainText(/is running on n\d, and is ready/);
    await expect(dialog).toContainText("the moment that you selected");
    await page.keyboard.press("Escape");
    await expect(pod).toBeFocused();
    // A command starts a branch at that moment, so it gets the same answer.
    await openPicture(page, "why deployment/web");
    await expect(dialog.getByRole("status")).toContainText("holds up deployment/web");
    await page.keyboard.press("Escape");
  });

  await test.step("on a phone, the picture shows where a pod is stuck", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await runCommand(page, "kubectl cordon n1 n2 n3; kubectl run stuck --image=web; sleep 1");
    await openPicture(page, "why pod/stuck");
    await expect(steps.last()).toContainText(words.tones.stuck);
    await expect(steps.last()).toContainText("n3 rejected");
    const overflow = await page
      .getByRole("list", { name: words.steps, exact: true })
      .evaluate((list) => list.scrollWidth - list.clientWidth);
    expect(overflow).toBe(0);
    await expectAccessibleInBothThemes(page);
  });
});

test("a write of the student's part shows the student's own line", async ({ page }) => {
  await preferPlainEditor(page);
  await page.goto("/en/labs/leader-lease");
  for (const { path } of lab.files.filter((file) => !file.readonly)) {
    const text = readFileSync(`labs/leader-lease/solution/${path}`, "utf8");
    const marked = text.replace(/create\(.*/g, "$& // Mine.");
    await replaceFile(page, path, `// Two lines\n// more.\n${marked}`);
  }
  await button(page, messages.en.workspace.run.run).click();
  await waitForPass(page, "leader-lease");
  await page.goto("/en/labs/cluster");
  await expect(page.getByRole("radio", { name: /: Mine$/ })).toBeVisible();
  await openPicture(page, "why lease/kube-scheduler -n kube-system");
  await button(itemsOf(page).first(), /^Your code:/).click();
  await expect(page.locator("mark")).toContainText(/create\(.*Mine\./);
});

// On this seed, the Service selects a label that the pods lack.
const mission = "/missions/connection-refused?seed=568277";

test("in an unsolved mission, why and selecting a pod ask first, and the pod is off once the site refuses", async ({
  page,
}) => {
  const pod = page.getByRole("list", { name: "Pods" }).getByRole("button").first();
  const reveal = button(page, "Show it anyway");
  await page.goto(`/en${mission}`);
  await runCommand(page, "sleep 2; why request");
  await expect(reveal).toBeVisible();
  await expect(screenOf(page)).not.toContainText("selector");
  await expectAccessible(page);
  await button(page, "Keep trying").press("Enter");
  await pod.press("Enter");
  await button(page, "Keep trying").press("Enter");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await pod.press("Enter");
  await reveal.press("Enter");
  await expect(itemsOf(page).first()).toContainText("Someone else ran");
  await page.keyboard.press("Escape");
  await expect(pod).toBeFocused();
  await runCommand(page, "why request", "`.spec.selector` of service/");
  await expect(reveal).toBeHidden();

  const refusal = { status: 403, contentType: "text/plain", body: "Not before the due date." };
  await page.route("**/answer.json", (route) => route.fulfill(refusal));
  await page.reload();
  await pod.press("Enter");
  await reveal.press("Enter");
  await expect(page.getByText(refusal.body)).toBeVisible();
  await expect(page.getByRole("list", { name: "Pods" })).toContainText("Ready");
  await expect(pod).toHaveCount(0);
  await expect(page.getByRole("dialog")).toHaveCount(0);
});
