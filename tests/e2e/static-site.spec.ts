import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, type Page } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { examWords } from "@/cluster/ui/exam/words";
import { timelineWords } from "@/cluster/ui/timeline/words";
import { openerWords } from "@/cluster/ui/why/opener-words";
import { labBundleUrl, readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import type { BrowserGrader, createBrowserGrader } from "@/lib/grader/browser/client";
import { graderScript } from "@/lib/grader/browser/testing/site";
import { messages } from "@/lib/i18n/messages";
import { en as review } from "@/lib/i18n/messages/daily-review";
import { en as labList } from "@/lib/i18n/messages/lab-list";
import { en as lecture } from "@/lib/i18n/messages/lecture";
import * as workFile from "@/lib/i18n/messages/work-file";
import { measureFiles } from "@/scripts/commands/export/host-limits";
import { root } from "@/scripts/launcher/root.mjs";
import { asOneStage, browserAttackFindings } from "../attacks/in-browser";
import { type FileServer, serveFiles } from "../helpers/file-server";
import { showFigure } from "@/scripts/dev-tools/show-figure";
import { createAccount } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { exportCourse, secrets } from "./helpers/exported-course";
import { test } from "./helpers/fixtures";
import { answerGenerated, readLessonDaysAgo } from "./helpers/generated-question";
import { hydrated } from "./helpers/hydrated";
import { insecureHost } from "./helpers/insecure-host";
import { manifestOf, referenceOf, writeFiles } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { expectStoredAnswers } from "./helpers/stored-answers";
import { commandLine, pauseCluster, runCommand, screenOf } from "./helpers/terminal";
import { openValuesOfStage } from "./helpers/values";
import { watchForProblems } from "./helpers/watch-for-problems";
import { loadWorkFile } from "./helpers/work-file";
import { waitForPass } from "./helpers/progress-page";

// In one worker, so that they share one export.
test.describe.configure({ mode: "default" });

const read = (...file: string[]) => readFileSync(path.join(...file), "utf8");
const { workspace, progress } = messages.en;

let home: string;
let exported: Awaited<ReturnType<typeof exportCourse>>;
let server: FileServer;
let host: string;
test.beforeAll(async () => {
  home = mkdtempSync(path.join(tmpdir(), "reconcile export "));
  const given = process.env.E2E_EXPORT;
  exported = given ? { folder: given, warnings: "", summary: "" } : await exportCourse(home);
  server = await serveFiles(exported.folder, ["/course/", "/a/b/", "/~ines/", "/"], ["/~ines/"]);
  host = `http://${insecureHost}:${server.port}`;
});
test.afterAll(() => {
  server.close();
  rmSync(home, { recursive: true, force: true });
});

async function expectNoServerOffered(page: Page): Promise<void> {
  await expect(
    page.getByText(/\b(submit|sign in|(create|with|have) an account)\b/i).filter({ visible: true }),
  ).toHaveCount(0);
}

test("a guest works through the static course, and carries the work into an account", async ({
  page,
  newPage,
}) => {
  const site = `${host}/course/`;
  const problems = watchForProblems(page, site);
  const solution = referenceOf("workqueue");
  const passedHere = (where: Page) =>
    where.getByRole("link", { name: `${progress.map.built}, ${progress.local}` });
  const saved = path.join(home, "work.json");
  await preferPlainEditor(page, {}, "/course/:");

  await test.step("the root leads to a lesson whose figure and quiz work", async () => {
    await page.goto(site);
    await expect(page).toHaveURL(`${site}en/`);
    await expectNoServerOffered(page);
    await page.goto(`${site}en/course/#map`);
    await page.locator('main a[href$="/learn/workqueue/"]:visible').first().click();
    await expect(page).toHaveURL(`${site}en/learn/workqueue/`);
    const figure = page.locator("figure").filter({ hasText: "The queue at work" });
    await showFigure(figure);
    await expect(figure.getByRole("status")).toContainText("is added while a worker has it");
    const question = page.getByRole("group", { name: /Question 1 of/ });
    await hydrated(question);
    await question.getByRole("radio").first().check();
    await question.getByRole("button", { name: "Check" }).click();
    await expect(question.getByText(/^(Correct|Not quite)\.$/)).toBeVisible();
    await expectStoredAnswers(page, 1, "/course/:");
  });

  await test.step("the lab passes in the browser, and is still there after a reload", async () => {
    await page.locator('a[href$="/labs/workqueue/"]:visible').first().click();
    await writeFiles(page, solution);
    await button(page, workspace.run.run).click();
    await expect(page.getByText(workspace.results.allPassed).first()).toBeVisible();
    await expectNoServerOffered(page);
    await waitForPass(page, "workqueue");
    await page.reload();
    const [name, text] = Object.entries(solution).at(-1)!;
    await expect(page.getByRole("textbox", { name })).toHaveValue(text);
  });

  await test.step("a test of the stored run shows a line's values", async () => {
    await page.locator('a[href="#workspace-results"]').press("Enter");
    await openValuesOfStage(page, 0);
    await expect(page.locator("[data-visit]").first()).toContainText('item = "item-0"');
  });

  await test.step("a mission is completed with the student's own work queue", async () => {
    const words = consoleWords.en;
    await page.goto(`${site}en/missions/deploy/?seed=1`);
    const tab = page.getByRole("tab", { name: words.tabs.cluster });
    await hydrated(tab);
    await tab.click();
    await page.getByRole("radio", { name: "Work queue: Mine" }).check();
    await pauseCluster(page);
    for (const line of [
      "kubectl apply -f guestbook.yaml",
      "kubectl expose deploy guestbook --port=80 --target-port=8080",
      "kubectl scale deploy guestbook --replicas=5",
      "sleep 30",
    ])
      await runCommand(page, line);
    await expect(page.getByText(words.missions.passed)).toBeVisible();
    await expectNoServerOffered(page);
    await waitForPass(page, "cluster", "deploy");
    await page.reload();
    await expect(page).toHaveURL(`${site}en/missions/deploy/?seed=1`);
    await expect(page).toHaveTitle(/^Deploy and expose/);
    await expect(page.getByText(words.missions.passed)).toBeVisible();
  });

  await test.step("a lesson's try-it runs", async () => {
    await page.goto(`${site}en/learn/capstone/`);
    const apply = page.locator("[data-command^='kubectl apply']");
    await hydrated(apply);
    await apply.click();
    await expect(screenOf(page)).toContainText("guestbook created");
  });

  await test.step("the lesson can be presented, and Back and Escape work", async () => {
    await page.getByRole("link", { name: lecture.present, exact: true }).click();
    const title = page.locator("[data-screen]").getByRole("heading", { level: 1 });
    await expect(title).toBeVisible();
    await page.keyboard.press("PageDown");
    await expect(page).toHaveURL(`${site}en/learn/capstone/present/#2`);
    await page.goBack();
    await expect(title).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(page).toHaveURL(`${site}en/learn/capstone/`);
  });

  await test.step("the progress page saves all work as one file", async () => {
    await page.goto(`${site}en/progress/`);
    await expect(passedHere(page).first()).toBeVisible();
    await expectNoServerOffered(page);
    const downloading = page.waitForEvent("download");
    await button(page, workFile.en.save).click();
    await (await downloading).saveAs(saved);
    expect(problems).toEqual([]);
  });

  await test.step("a course in another folder has none of it, until the file is loaded", async () => {
    await page.goto(`${host}/a/b/en/progress/`);
    const cutShort = Buffer.from(read(saved).slice(0, -100));
    await loadWorkFile(page, { name: "work.json", mimeType: "application/json", buffer: cutShort });
    await expect(page.getByText(workFile.en.problems.unreadable)).toBeVisible();
    await expectAccessibleInBothThemes(page);
    const downloading = page.waitForEvent("download");
    await button(page, workFile.en.save).click();
    expect(JSON.parse(read(await (await downloading).path()))).toMatchObject({
      drafts: [],
      stages: [],
      passes: [],
    });
    await loadWorkFile(page, saved);
    await expect(passedHere(page).first()).toBeVisible();
  });

  await test.step("an account takes the work, and has a pass only after it is submitted", async () => {
    const account = await newPage();
    await preferPlainEditor(account);
    await createAccount(account.request);
    await account.goto("/en/progress");
    await loadWorkFile(account, saved);
    await expect(account.getByText(workFile.en.unverified)).toBeVisible();
    const progress = await (await account.request.get("/api/progress")).json();
    expect(Object.values(progress.evidence).flat()).toContainEqual(
      expect.objectContaining({ stage: "deploy", source: "browser" }),
    );
    expect(progress).toMatchObject({
      passes: [],
      quizAnswers: [{ lesson: "workqueue" }],
    });
    await account.goto("/en/labs/workqueue");
    await expect(account.getByText(workspace.save.server).first()).toBeVisible();
    await button(account, workspace.submit.submit).click();
    await expect(account.getByText(workspace.submit.passed).first()).toBeVisible();
  });
});

test("work from before reviews existed comes back in a review, with each kind of item", async ({
  page,
}) => {
  const site = `${host}/a/b/`;
  const problems = watchForProblems(page, site);
  const work = {
    format: "reconcile-work",
    version: 1,
    drafts: [],
    history: [],
    passes: [],
    clusterFiles: [],
    lessons: [{ lesson: "raft-election", readAt: 1 }],
    quizAnswers: [{ lesson: "cri", question: "runc", options: [], correct: false, answeredAt: 1 }],
    stages: [{ lab: "cluster", stage: "deploy", doneAt: 1 }],
  };
  await page.goto(`${site}en/progress/`);
  const buffer = Buffer.from(JSON.stringify(work));
  await loadWorkFile(page, { name: "work.json", mimeType: "application/json", buffer });
  await expect(page.getByText(workFile.en.loaded(0, 1, 1))).toBeVisible();
  await page.goto(`${site}en/`);
  await page.getByRole("link", { name: review.offer.start }).click();

  // The lesson that was read has generated questions on two topics.
  for (const lesson of ["cri", "raft-election", "raft-election"]) {
    await page.getByRole("main").getByRole("radio").first().check();
    await button(page, "Check").click();
    const section = page.locator(`main a[href^="../../en/learn/${lesson}/#"]`);
    await expect(section).toBeVisible();
    await button(page, review.next).click();
    await expect(section).toBeHidden();
  }
  await page.getByRole("link", { name: review.mission.start }).click();
  await runCommand(page, "kubectl get ns", "kube-system");
  await page.getByRole("link", { name: review.mission.back }).click();
  await button(page, review.mission.skip).click();
  await expect(page.getByRole("heading", { name: review.end.title })).toBeVisible();
  expect(problems).toEqual([]);
});

test("the same files work at the root and in a deeper folder, in Chinese", async ({ newPage }) => {
  const page = await newPage({ locale: "zh-CN" });
  await page.goto(host);
  await expect(page).toHaveURL(`${host}/zh/`);
  await hydrated(page.getByRole("link", { name: messages.zh.site.otherLanguage }));

  const site = `${host}/a/b/`;
  await page.goto(`${site}zh/labs/workqueue?from=link`);
  await expect(page).toHaveURL(`${site}zh/labs/workqueue/?from=link`);
  const problems = watchForProblems(page, site);
  await test.step("the full editor and its type checker load", async () => {
    await page.locator(".monaco-editor").first().click();
    await page.keyboard.press("Control+Home");
    await page.keyboard.insertText('export const n: number = "";\n');
    await expect(page.locator(".monaco-editor .squiggly-error").first()).toBeVisible();
  });
  await test.step("the language switch keeps the page, and the root remembers it", async () => {
    await page.getByRole("link", { name: messages.zh.site.otherLanguage }).click();
    await expect(page).toHaveURL(new RegExp(`^${site}en/labs/workqueue/\\?from=link`));
    await page.goto(site);
    await expect(page).toHaveURL(`${site}en/`);
    expect(problems).toEqual([]);
  });
  await test.step("a missing page links to the course", async () => {
    await page.goto(`${site}en/learn/no/such/lesson`);
    await page.getByRole("link", { name: messages.en.site.notFound.action }).click();
    await expect(page).toHaveURL(`${site}en/course/`);
  });
});

test("a link opens a run for another visitor, who asks why and reads the source", async ({
  page,
  newPage,
}) => {
  await page.goto(`${host}/a/b/en/labs/cluster/`);
  await runCommand(
    page,
    "kubectl create deployment web --image=web; sleep 5; echo done-$((1))",
    "done-1",
  );
  await button(page, timelineWords.en.link.copy).click();
  await expect(page.getByText(timelineWords.en.link.copied)).toBeVisible();
  // A script cannot read the clipboard outside a secure context.
  await commandLine(page).press("ControlOrMeta+V");
  await expect(commandLine(page)).toHaveValue(/^http/);

  const visitor = await newPage();
  await visitor.goto(await commandLine(page).inputValue());
  await expect(visitor.getByRole("slider")).toBeVisible();
  await runCommand(visitor, "why $(kubectl get pods -o name)");
  await button(visitor, openerWords.en.picture).click();
  const step = visitor.getByRole("listitem").filter({ hasText: "ReplicaSet controller created" });
  await step.getByRole("button", { name: /^Source:/ }).click();
  await expect(step.locator("mark")).toContainText(".create(pod)");
});

test("the finale runs for a guest, with the reference standing in", async ({ page }) => {
  const site = `${host}/a/b/`;
  const problems = watchForProblems(page, site);
  const main = page.locator("[data-main]");
  await page.goto(`${site}en/labs/cluster/finale/`);
  await expect(main).toContainText("kubectl apply");
  await main.click();
  await expect(page.locator("[aria-live] h2")).toContainText(
    "The reference admission chain let the Deployment in",
  );
  // The download is made of these files.
  const folders = ["finale", "finale/node"].map((run) => `en/labs/cluster/${run}/folders.json`);
  // Only the browser can resolve the site's host name.
  const fetchStatus = async (url: string) => (await fetch(url, { method: "HEAD" })).status;
  for (const file of [...folders, "reconcile-student.tgz", "reconcile-student.json"])
    expect(await page.evaluate(fetchStatus, site + file), file).toBe(200);
  expect(problems).toEqual([]);
});

test("a generated question loads from the export's own folder", async ({ page }) => {
  const site = `${host}/a/b/`;
  const problems = watchForProblems(page, site);
  await readLessonDaysAgo(page, `${site}en/learn/high-availability/`);
  await page.goto(`${site}en/review/`);
  await answerGenerated(page, "lease-holder");
  expect(problems).toEqual([]);
});

test("a practice exam is drawn, replayed and explained without a server", async ({ page }) => {
  const site = `${host}/a/b/`;
  const problems = watchForProblems(page, site);
  const words = examWords.en;
  await page.goto(`${site}en/review/`);
  await page.getByRole("link", { name: words.practice.invitation }).click();
  await hydrated(button(page, words.start));
  await button(page, words.start).click();
  await runCommand(page, "kubectl get ns", "kube-system");
  await button(page, words.handIn).click();
  await button(page, words.handInNow).click();
  await expect(page.getByText(words.score(0, 26))).toBeVisible();
  await expect(page.getByText(words.states.unverified)).toHaveCount(0);
  await expect(page.getByRole("heading", { name: consoleWords.en.missions.debrief })).toHaveCount(
    2,
  );
  expect(problems).toEqual([]);
});

test("a host may drop the trailing slash, and a link may spell the folder another way", async ({
  page,
}) => {
  await page.goto(`${host}/~ines/zh/`);
  await test.step("a search in traditional characters leads to the lab", async () => {
    await hydrated(page.getByRole("link", { name: messages.zh.site.otherLanguage }));
    await page.keyboard.press("/");
    await page.locator("dialog input").fill("工作佇列");
    await page.locator('[role=option][href*="learn/workqueue"]').first().click();
    await page.locator('main a[href*="labs/workqueue"]:visible').first().click();
    await expect(page).toHaveURL(new RegExp(`^${host}/~ines/zh/labs/workqueue/`));
  });
  const lines = page.locator(".monaco-editor .view-line");
  await page.locator(".monaco-editor").first().click();
  await page.keyboard.press("Control+Home");
  await page.keyboard.insertText("// myOwnNote\n");
  await expect(lines.filter({ hasText: "myOwnNote" })).toBeVisible();
  await page.goto(`${host}/%7Eines/zh/labs/workqueue/`);
  await page.locator(".monaco-editor").first().click();
  await page.keyboard.press("Control+Home");
  await expect(lines.filter({ hasText: "myOwnNote" })).toBeVisible();
});

test("the export has every lab, no hidden test and no secret, and fits the hosts' limits", () => {
  const { folder, warnings } = exported;
  // Only the advice for Cloudflare, whose upload form takes fewer files than the course has.
  expect(warnings.replace(/.*by drag and drop.*\n/, "")).toBe("");
  const labs = readdirSync(path.join(root, "build/labs"))
    .filter((id) => existsSync(path.join(root, "build/labs", id, "manifest.json")))
    .map(manifestOf);
  const files = measureFiles(folder).map(({ file }) => file);
  expect(files).toEqual(
    expect.arrayContaining([
      ".nojekyll",
      ...labs.flatMap(({ id }) => [`en/labs/${id}/index.html`, `zh/labs/${id}/solution.json`]),
      ...["index.html", "own.json", "2.json", "bundle.js"].map(
        (file) => `zh/labs/workqueue/break-it/${file}`,
      ),
    ]),
  );
  expect(JSON.parse(read(folder, "en/labs/workqueue/solution.json"))).toMatchObject({
    files: { "queue.ts": expect.stringContaining("return this.queue.length;") },
  });

  expect(read(folder, "en/index.html")).toMatch(/<link rel="preload" href="[^"]+" as="font"/);

  const hidden = labs.flatMap(({ tests }) => tests.filter((one) => one.hidden).map(({ id }) => id));
  expect(hidden).toContain("hidden.queue-random");
  const forbidden = [
    ...hidden,
    ...Object.values(secrets),
    home,
    `${root}/labs`,
    "everybody.invalid",
  ];
  const pattern = new RegExp(forbidden.map((text) => text.replace(/\W/g, "\\$&")).join("|"));
  const leaks = files.flatMap((file) => {
    const found = pattern.exec(read(folder, file));
    return found ? [`${file}: ${found[0]}`] : [];
  });
  expect(leaks).toEqual([]);
  expect(readdirSync(home).filter((name) => /^data/.test(name))).toEqual([]);
});

test("the sandbox holds without response headers", async ({ page }) => {
  await page.goto(`${host}/course/en/about/`);
  const lab = manifestOf("workqueue");
  const { frame, typescript, compiler, runner } = sandboxUrls(await readSandboxIndex());
  const sandbox = {
    frame: `/course${frame}/`,
    typescript: `/course${typescript}`,
    compiler: `/course${compiler}`,
    runner: `/course${runner}`,
  };

  await test.step("even code that escapes the harness has no network and no storage", async () => {
    const source = `Promise.allSettled([
      async () => fetch("${host}/course/reached-by-fetch", { mode: "no-cors" }),
      async () => importScripts("${host}${sandbox.runner}"),
      async () => indexedDB.open("reconcile-guest"),
    ].map((attempt) => attempt())).then((all) =>
      postMessage({ type: "fault", message: all.map(({ status }) => status).join() }));`;
    const outcome = await page.evaluate(
      async ([url, code]) => {
        const iframe = Object.assign(document.createElement("iframe"), {
          src: url,
          sandbox: "allow-scripts",
        });
        await new Promise((resolve) => (document.body.appendChild(iframe).onload = resolve));
        const { port1, port2 } = new MessageChannel();
        iframe.contentWindow?.postMessage("port", "*", [port2]);
        port1.postMessage({ type: "open", source: code });
        return new Promise((resolve) => {
          port1.onmessage = ({ data }) => data.type === "fault" && resolve(data.message);
        });
      },
      [sandbox.frame, source] as const,
    );
    expect(outcome).toBe("rejected,rejected,rejected");
    expect(server.missing).not.toContain("/course/reached-by-fetch");
  });

  await test.step("framed without the sandbox attribute, its page accepts no code", async () => {
    const listens = await page.evaluate(async (url) => {
      const iframe = Object.assign(document.createElement("iframe"), { src: url });
      await new Promise((resolve) => (document.body.appendChild(iframe).onload = resolve));
      return new Promise((resolve) => {
        // This listener runs after the page's own.
        iframe.contentWindow?.addEventListener("message", ({ ports }) =>
          resolve(ports[0]?.onmessage !== null),
        );
        iframe.contentWindow?.postMessage("port", "*", [new MessageChannel().port2]);
      });
    }, sandbox.frame);
    expect(listens).toBe(false);
  });

  await test.step("none of the attacks passes or escapes", async () => {
    const body = `${await graderScript()}; var graders = {};`;
    await page.route("**/grader.js", (route) => route.fulfill({ body }));
    await page.addScriptTag({ url: "grader.js" });
    const bundleUrl = `/course${labBundleUrl(lab.id, lab.version)}`;
    const options = { lab: asOneStage(lab), sandbox, bundleUrl };
    const findings = await browserAttackFindings((files, limits) =>
      page.evaluate(
        ([given, sources, key]) => {
          const { grader, graders } = window as unknown as {
            grader: { createBrowserGrader: typeof createBrowserGrader };
            graders: Record<string, BrowserGrader>;
          };
          return (graders[key] ??= grader.createBrowserGrader(given)).run(sources, { seed: 7 });
        },
        [{ ...options, ...limits }, files, JSON.stringify(limits)] as const,
      ),
    );
    expect(findings).toEqual([]);
  });
});

test("an exercise runs in the static course, and stays solved", async ({ page }) => {
  const site = `${host}/a/b/`;
  const problems = watchForProblems(page, site);
  const exercise = page.locator('[data-exercise="replace"]');
  const code = exercise.getByRole("textbox");
  await page.goto(`${site}en/labs/`);
  await page.getByRole("link", { name: labList.primer }).click();
  await expect(code).toBeEditable();
  await code.fill((await code.inputValue()).replace("pods.delete", "await pods.delete"));
  await exercise.getByRole("button", { name: "Run" }).click();
  await expect(exercise.getByText("All checks pass.")).toBeVisible();
  await page.reload();
  await expect(exercise.getByText("Solved")).toBeVisible();
  expect(problems).toEqual([]);
});
