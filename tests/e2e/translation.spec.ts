import { expect, type Page } from "@playwright/test";
import { build } from "esbuild";
import { consoleWords } from "@/cluster/ui/common/words";
import { examWords } from "@/cluster/ui/exam/words";
import { messages } from "@/lib/i18n/messages";
import { inMinutes } from "./helpers/classroom";
import { button, press } from "./helpers/controls";
import { test, testWithOwnServer } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import { runCommand } from "./helpers/terminal";
import { translateLikeChrome } from "./helpers/translator";

/** Opens a page, and keeps translating whatever appears on it. */
async function openTranslated(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await hydrated(page.getByRole("banner"));
  await page.evaluate(`setInterval(${translateLikeChrome}, 200)`);
}

for (const browser of ["chrome", "firefox"]) {
  test(`random updates reach a page that is translated as in ${browser}`, async ({ page }) => {
    const { outputFiles } = await build({
      entryPoints: ["tests/e2e/helpers/translation-walk.tsx"],
      bundle: true,
      minify: true,
      write: false,
      globalName: "translation",
    });
    await page.addScriptTag({ content: outputFiles[0]!.text });
    const seed = Number(process.env.WALK_SEED ?? 1);
    expect(await page.evaluate(`translation.walk("${browser}", ${seed})`)).toBeGreaterThan(500);
  });
}

test("a translated form reports a wrong password", async ({ page }) => {
  await openTranslated(page, "/en/sign-in");
  await page.locator("input[type=email]").fill("nobody@example.org");
  await page.locator("input[type=password]").fill("a mistyped password");
  await press(page, messages.en.account.signIn.submit.toUpperCase());
  await expect(page.locator("form [role=alert]")).toContainText("PASSWORD");
});

test("a translated cluster updates its labels, and keeps its terminal's text", async ({ page }) => {
  await openTranslated(page, "/en/labs/cluster");
  await runCommand(page, "kubectl get nodes", "Ready");
  const pause = button(page, consoleWords.en.clock.pause.toUpperCase());
  await pause.click();
  await expect(pause).toHaveCount(0);
  await runCommand(page, "kubectl get ns", "kube-system");
});

testWithOwnServer("a translated exam runs from start to end", async ({ classroom, newPage }) => {
  const words = examWords.en;
  const student = await newPage();
  await classroom.enroll(student.request, "Ada");
  const { id } = await classroom.act<{ id: string }>("save-exam", {
    title: "Quiz",
    timeLimit: 30,
    times: [{ opens: inMinutes(0) }],
    tasks: [{ kind: "question", points: 10, pool: ["eviction-order"] }],
  });
  await openTranslated(student, `/en${classroom.path}/exams/${id}`);
  await press(student, words.start.toUpperCase());
  const clock = student.getByRole("timer").filter({ has: student.locator("font") });
  await expect(clock).not.toHaveText(await clock.innerText());
  await student.getByRole("radio").first().check();
  await press(student, words.handIn.toUpperCase());
  await expect(student.getByText(words.allDone)).toBeVisible();
  await press(student, words.handInNow.toUpperCase());
  await expect(student.getByText(words.allReceived)).toBeVisible();
});
