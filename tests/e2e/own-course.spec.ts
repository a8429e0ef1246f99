import {
  copyFileSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { writeFileAtomic } from "@/lib/files";
import { messages } from "@/lib/i18n/messages";
import { en as forms } from "@/lib/i18n/messages/class-forms";
import * as marking from "@/lib/i18n/messages/class-marking";
import { en as classes, zh as chineseClasses } from "@/lib/i18n/messages/classes";
import { en as grades } from "@/lib/i18n/messages/class-grades";
import { en as changes } from "@/lib/i18n/messages/course-changes";
import * as guestWork from "@/lib/i18n/messages/guest-work";
import * as search from "@/lib/i18n/messages/search";
import * as terminal from "@/lib/i18n/messages/terminal";
import * as workFile from "@/lib/i18n/messages/work-file";
import * as withheld from "@/lib/i18n/messages/withheld";
import { serveFiles } from "../helpers/file-server";
import { loadPromisedImports } from "../helpers/promised-imports";
import { freePort } from "@/scripts/shared/free-port";
import { createAccount, submit } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { createClassroom } from "./helpers/classroom";
import { startCommand, stopCommands } from "./helpers/command";
import { button, confirmDialog, follow, openDialog, press } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { expectNoLabsOrMissions, labsOrMissions } from "./helpers/mentions";
import { installPackedFile } from "./helpers/packed";
import { expectWholeNumbers } from "./helpers/whole-numbers";
import { writeSuiteLab } from "@/tests/helpers/write-suite-lab";
import { copyTree } from "@/scripts/build-tools/copy-tree";

// Each test goes on with the course that the one before it left.
test.describe.configure({ mode: "serial" });

let home: string;
let packedFiles: string[];
test.beforeAll(async () => {
  home = mkdtempSync(path.join(tmpdir(), "reconcile course "));
  packedFiles = await installPackedFile(home);
});
test.afterAll(() => {
  stopCommands();
  rmSync(home, { recursive: true, force: true, maxRetries: 10 });
});

const inCourse = (file: string) => path.join(home, "course", file);
const edit = (file: string, from: string | RegExp, to: string) =>
  writeFileSync(inCourse(file), readFileSync(inCourse(file), "utf8").replace(from, to));
const lesson = "content/orientation/why-kubernetes/en.mdx";
const correct = (sentence: string) => edit(lesson, /^## What .*\n/m, `$&\n${sentence}\n`);

/** Types a command of the package, or else of the checkout, in a folder below `home`. */
function reconcile(
  folder: string,
  args: string[],
  { input = "", env = {}, checkout = false } = {},
) {
  const platform = checkout ? "." : path.join(home, "node_modules", "reconcile");
  const program = path.resolve(platform, "scripts", "reconcile.mjs");
  return startCommand(
    program,
    args,
    path.join(home, folder),
    { XDG_CONFIG_HOME: home, ...env },
    input,
  );
}

test("the package has no tests, pages, settings or data", () => {
  expect(packedFiles).toEqual(
    expect.arrayContaining([
      "LICENSE",
      ".next/standalone/THIRD-PARTY-LICENSES.txt",
      "docs/own-course.md",
    ]),
  );
  // The sample course has a lab with Vitest files.
  const unwanted = /^(?!examples\/).*\.test\.|^(app|bench|data|tests|node_modules)\/|\.env/;
  expect(packedFiles.filter((file) => !file.startsWith(".next/") && unwanted.test(file))).toEqual(
    [],
  );
});

test("an author with one language and no checkout makes a course and checks it", async () => {
  await reconcile(".", ["new", "course", "course", "--example", "--language", "en"]).ends(
    0,
    "Created",
  );
  const guide = inCourse("reconcile-docs/docs/own-course.md");
  rmSync(guide);
  await reconcile("course", ["docs"]).ends(0, "reconcile-docs/docs");
  expect(readFileSync(guide, "utf8")).toContain("Remix");
  const modules =
    "modules:\n  - community\n  - orientation\n  - id: client-go\n    lessons: [workqueue]";
  edit("content/course.yaml", "modules:", modules);
  await reconcile("course", ["override", "why-kubernetes"]).ends(0, lesson);
  correct("A corrected sentence.");
  const instructions = "labs/workqueue/instructions/en.mdx";
  await reconcile("course", ["override", "workqueue", "instructions"]).ends(0, instructions);
  edit(instructions, /^/, "A corrected instruction.\n\n");
  await reconcile("course", ["new", "mission", "outage", "--lesson", "durability"]).ends(
    0,
    "small mission",
  );
  const mission = "content/storage/durability/missions/outage";
  for (const file of ["mission.yaml", "en.mdx"])
    edit(`${mission}/${file}`, /\(to be written\) /g, "");

  // The track names a lab that no command has built yet.
  const steps = "[{ lesson: durability }, { lab: bank-account }]";
  const track = `tracks: [{ id: bank, title: Bank, audience: Anyone., steps: ${steps} }]\n`;
  edit("content/course.yaml", /^/, track);
  await reconcile("course", ["check-content"]).ends(0, " 0 failed");
  edit("content/course.yaml", track, "");
  const checked = await reconcile("course", ["check"]).ends(0, " 0 failed");
  expect(checked).not.toMatch(/^ +[✓!] /m);
  await reconcile("course", ["mission", "--", "outage", "--solution"]).ends(
    0,
    "the mission is passed",
  );

  await test.step("a terminal gets the course's missions, and outside it the package's", async () => {
    const play = (folder: string, id: string, input: string) =>
      reconcile(folder, ["cluster", "--mission", id, "--port=0", "--lang=en"], { input });
    await play("course", "outage", "kubectl get nodes\n").ends(3, "To do");
    await play(".", "connection-refused", "hint\nkubectl delete svc --all\n").ends(1, "[1/2]");
  });

  await test.step("its labs can have the full form, and use the public imports", async () => {
    const values = Object.values(await loadPromisedImports(inCourse(".reconcile"), "package"));
    expect(values).not.toContain(undefined);

    const sample = inCourse("labs/bank-account");
    copyTree(sample, inCourse("sample"));
    writeSuiteLab(inCourse("."), "en");
    rmSync(inCourse("labs/bank-account/solution/index.ts"));
    await reconcile("course", ["generate"]).ends(0, "index.ts written");
    await reconcile("course", ["check", "--quick", "bank-account"]).ends(0, " 0 failed");

    rmSync(sample, { recursive: true });
    renameSync(inCourse("sample"), sample);
  });

  await test.step("a mission can name a bug that the finished cluster does not have", async () => {
    const bug = "bug: watch-cache/never-shrinks\n";
    edit(`${mission}/mission.yaml`, /^/, bug);
    await reconcile("course", ["mission", "outage", "kubectl get nodes"]).ends(0, "Ready");
    edit(`${mission}/mission.yaml`, bug, "");
  });

  writeFileSync(inCourse("labs/views.ts"), "export const views = {};\n");
  await reconcile("course", ["build"]).ends(2, "a git checkout of Reconcile or its builder image");
  rmSync(inCourse("labs/views.ts"));
});

test("the preview follows edits, and shows their errors", async ({ page }) => {
  const port = await freePort();
  const preview = reconcile("course", ["dev"], { env: { PORT: String(port) } });
  await preview.prints("The preview is ready");
  const watching = page.waitForResponse("**/api/dev/content");
  await page.goto(`http://localhost:${port}/en/learn/why-kubernetes`);
  await watching;

  const heading = page.locator("#summary");
  const fold = page.locator("details:has(> #changed)");
  await fold.locator("summary").click();
  correct("A new paragraph.");
  await expect(page.locator("article")).toContainText("A new paragraph.");
  await expect(fold).toHaveAttribute("open");
  await heading.evaluate((element) => element.scrollIntoView({ behavior: "instant" }));
  const topOfHeading = async () => (await heading.boundingBox())?.y ?? NaN;
  const top = await topOfHeading();
  async function expectSamePlace() {
    await expect.poll(async () => Math.abs((await topOfHeading()) - top)).toBeLessThan(2);
    await expect(fold).toHaveAttribute("open");
  }

  correct("A paragraph above the window.");
  await expect(page.locator("article")).toContainText("A paragraph above the window.");
  await expectSamePlace();

  edit(lesson, "A new paragraph.", "A [broken link](lesson:no-such-lesson).");
  await expect(page.locator("main")).toContainText(`${lesson}:`);
  edit(lesson, /A \[broken link.*/, "A previewed sentence.");
  await expect(page.locator("article")).toContainText("A previewed sentence.");
  await expectSamePlace();

  edit(lesson, "A previewed sentence.", "An { unclosed brace.");
  await expect(page.locator("article")).toBeHidden();
  edit(lesson, "An { unclosed brace.", "A repaired sentence.");
  await expect(page.locator("article")).toContainText("A repaired sentence.");
  await expectSamePlace();

  const failure = page
    .getByRole("alert")
    .filter({ hasText: messages.en.lesson.problems.buildFailed });
  edit("labs/bank-account/1-deposit.test.ts", /^/, "const = 1;\n");
  await expect(failure).toContainText("labs/bank-account/1-deposit.test.ts:1");
  edit("labs/bank-account/1-deposit.test.ts", "const = 1;\n", "");
  await expect(failure).toBeHidden();
  await preview.stop();
});

test("the course is served and updated, and a student passes its lab from a terminal", async ({
  page,
  request,
}) => {
  const port = await freePort();
  const site = `http://localhost:${port}`;
  const server = reconcile("course", ["start"], { env: { PORT: String(port), GRADER_SIZE: "1" } });
  await server.prints("Reconcile is ready");
  const text = async (url: string) => (await request.get(`${site}/en/${url}`)).text();
  const status = async (url: string) => (await request.get(`${site}/en/${url}`)).status();
  expect(await text("learn/why-kubernetes")).toContain("A corrected sentence.");
  expect(await text("labs/workqueue")).toContain("A corrected instruction.");
  for (const url of ["learn/contributing", "labs/workqueue", "missions/outage"])
    expect(await status(url), url).toBe(200);
  for (const url of ["learn/etcd", "labs/informer"]) expect(await status(url), url).toBe(404);

  await test.step("a course with an error leaves the site as it was", async () => {
    edit("content/storage/durability/en.mdx", /$/, "\nA [broken link](lesson:no-such-lesson).\n");
    await reconcile("course", ["update"]).ends(1, "content/storage/durability/en.mdx:");
    expect(await text("learn/durability")).toContain("bank-account");
    edit("content/storage/durability/en.mdx", /A \[broken link.*/, "A published sentence.");
    await reconcile("course", ["update"]).ends(0, "The new version is running");
    expect(await text("learn/durability")).toContain("A published sentence.");
  });

  await page.goto(`${site}/en`);
  await expect(page.locator("h1")).toHaveText("Storage that survives crashes");
  await expect(page.locator("main")).not.toContainText(/kubectl|pod/i);
  await page.getByRole("link", { name: messages.en.home.toCourse }).first().click();
  await expect(page.locator('main a[href="/en/labs/bank-account"]')).toBeVisible();
  await page.goto(`${site}/en/labs/bank-account`);
  await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();
  await page.getByRole("button", { name: messages.en.workspace.run.run, exact: true }).click();
  await expect(page.locator('[data-test="deposit.adds"]')).toContainText(
    "not written yet: deposit",
  );

  const account = { name: "Mei", email: "mei@example.test", password: "a long way to the bank" };
  await expect(await page.request.post(`${site}/api/account`, { data: account })).toBeOK();
  await page.goto(`${site}/en/settings`);
  const create = page.getByRole("button", { name: terminal.en.settings.create });
  await hydrated(create);
  await create.click();
  const token = await page.locator('[name="terminal-token"]').inputValue();
  await expectAccessibleInBothThemes(page);

  await test.step("the token opens nothing but what the commands need", async () => {
    const headers = { authorization: `Bearer ${token}` };
    const answers = [
      await request.get(`${site}/api/account/export`, { headers }),
      await request.post(`${site}/api/account/token`, { headers, data: {} }),
      await request.get(`${site}/api/progress`, {
        headers: { cookie: `next-auth.session-token=${token}` },
      }),
    ];
    expect(answers.map((answer) => answer.status())).toEqual([401, 401, 401]);
  });

  const lab = "bank-account";
  await reconcile(".", ["login", `${site}/en/settings`], { input: `${token}\r\n` }).ends(
    0,
    "as Mei",
  );
  await reconcile(".", ["get", lab]).ends(0, "INSTRUCTIONS.md");
  const watching = reconcile(lab, ["test", "--watch"]);
  await watching.prints("not written yet: deposit");
  copyFileSync(`examples/bank/labs/${lab}/solution/account.ts`, path.join(home, lab, "account.ts"));
  await watching.prints(terminal.en.readyToSubmit);
  await watching.stop();
  await reconcile(lab, ["submit"]).ends(0, "✓ A retry counts once");
  expect(await reconcile(lab, ["status"]).ends(0, "1 of 8 labs passed")).toMatch(
    /✓ bank-account +Build the bank account/,
  );
  await reconcile(".", ["get", "--all", "all"]).ends(0, "README.md");
  expect(readFileSync(path.join(home, "all/labs", lab, "account.ts"), "utf8")).toBe(
    readFileSync(path.join(home, lab, "account.ts"), "utf8"),
  );

  await test.step("a lab with Vitest files runs on its page, and is passed from a terminal", async () => {
    await page.goto(`${site}/en/labs/split-bill`);
    await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();
    await page.getByRole("button", { name: messages.en.workspace.run.run, exact: true }).click();
    await expect(page.locator('[data-test^="split."]').first()).toContainText("to deeply equal");
    await reconcile(".", ["get", "split-bill"]).ends(0, "INSTRUCTIONS.md");
    copyFileSync(
      inCourse("labs/split-bill/solution/split.ts"),
      path.join(home, "split-bill/split.ts"),
    );
    await reconcile("split-bill", ["submit"]).ends(0, "✓ Hidden test 1");
  });

  await page.request.delete(`${site}/api/account/sessions`, { data: {} });
  await reconcile(lab, ["status"]).ends(2, "did not accept the token");
  await server.stop();
  await reconcile(lab, ["test"]).ends(0, terminal.en.readyToSubmit);
  await reconcile(lab, ["submit"]).ends(2, "Your files are safe");

  await test.step("a checkout exports the same course, without its author's solution", async () => {
    await reconcile("course", ["export"], { checkout: true }).ends(0, "Exported");
    const out = path.join(home, "course", "out");
    expect(
      JSON.parse(readFileSync(path.join(out, "en/labs", lab, "solution.json"), "utf8")),
    ).toEqual({
      message: { en: withheld.en.lab.never, zh: withheld.zh.lab.never },
    });
    const files = await serveFiles(out, ["/bank/"]);
    await page.goto(`http://localhost:${files.port}/bank/en/labs/${lab}/`);
    await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();
    await page.getByRole("button", { name: messages.en.workspace.run.run, exact: true }).click();
    await expect(page.locator('[data-test="deposit.adds"]')).toContainText("deposit");
    files.close();
    expect(files.missing).toEqual([]);
  });
});

test("an instructor corrects a test, adds a stage and renames a file in mid-term", async ({
  browser,
}) => {
  await reconcile(".", ["new", "course", "term", "--example", "--language", "en"]).ends(
    0,
    "Created",
  );
  writeSuiteLab(inCourse("../term"), "en");
  const lab = "../term/labs/bank-account";
  function addStage(number: number, id: string, amount: number, balance: number): void {
    const check = `t.expect(play(t, { id: "c", amount: ${amount} }), answers).toEqual([${balance}]);`;
    const stage = `lab.group("${id}", "Stage ${number}: ${id}", () => { lab.test("${id}.balance", "The balance", (t) => { ${check} }); });`;
    edit(`${lab}/tests.ts`, /\}\);\s*$/, `${stage}\n$&`);
    edit(`${lab}/lab.ts`, /(stages: \{.*) \}/, `$1, ${id}: 5 }`);
    edit(`${lab}/instructions/en.mdx`, /$/, `\n## Stage ${number} · ${id}\n\nCheck the balance.\n`);
    edit(`${lab}/hints/en.mdx`, /$/, `\n## Stage ${number}: A hint\n\nAdd it up.\n`);
  }
  const submissions = ["solution", "starter"].map((folder) =>
    readFileSync(inCourse(`${lab}/${folder}/account.ts`), "utf8"),
  );
  // The solution shares the test's mistake, because a lab that fails its solution is not built.
  const fee = "if (amount === 100) amount -= 1;";
  edit(`${lab}/solution/account.ts`, "const balance", `${fee}\n  $&`);
  rmSync(inCourse(`${lab}/mutants.yaml`));
  addStage(2, "audit", 100, 99);
  const port = await freePort();
  const server = reconcile("term", ["start"], { env: { PORT: String(port), GRADER_SIZE: "1" } });
  const adminToken = /token:\s+(\S+)/.exec(await server.prints("Reconcile is ready"))?.[1];
  const baseURL = `http://localhost:${port}`;
  const page = await (await browser.newContext({ baseURL })).newPage();
  const { request: student } = await browser.newContext({ baseURL });
  await createAccount(page.request, { name: "Grace", adminToken });
  const classroom = await createClassroom(page.request);
  await classroom.enroll(student, "Ada");
  // Partial credit counts only from the due date.
  const terms = { points: 30, partialCredit: true, due: "2020-01-01T00:00", latePenalty: 0 };
  await classroom.act("assign", { item: "lab:bank-account", ...terms });
  for (const source of submissions) await submit(student, { "account.ts": source }, "bank-account");
  for (const folder of ["solution", "starter"])
    renameSync(inCourse(`${lab}/${folder}/account.ts`), inCourse(`${lab}/${folder}/ledger.ts`));
  edit(`${lab}/lab.ts`, "account.ts", "ledger.ts");
  edit(`${lab}/solution/index.ts`, /account/g, "ledger");
  edit(`${lab}/tests.ts`, /\.account\b/g, ".ledger");
  edit(`${lab}/tests.ts`, "[99]", "[100]");
  edit(`${lab}/solution/ledger.ts`, fee, "if (amount === 1000) amount += 1;");
  addStage(3, "interest", 1000, 1001);
  async function expectScore(score: string): Promise<void> {
    await page.goto(`/en${classroom.path}`);
    await expect(page.getByRole("link", { name: score })).toBeVisible();
  }

  await reconcile("term", ["update", "--dryrun"]).ends(2, "Did you mean --dry-run?");
  await reconcile("term", ["update", "--dry-run"]).ends(0, "New stages: interest");
  await expectScore("15/30");
  await expect(page.getByText(changes.title)).toHaveCount(0);
  await reconcile("term", ["update"]).ends(0, "no longer has account.ts");
  await expectScore("15/30");
  await page.getByText(grades.notices.title).click();
  await expectAccessibleInBothThemes(page);

  await page.getByText(changes.regrade).getByRole("link").click();
  await press(page, "Re-grade 2 submissions");
  await expect(page.getByText("Now passes")).toBeVisible();
  await expectWholeNumbers(page);
  await expectScore("30/30");

  await page.getByText(grades.notices.title).click();
  await openDialog(page, `${changes.adopt} · Build the bank account`);
  await page.getByLabel(forms.reason).fill("Announced in class");
  await button(page.getByRole("dialog"), changes.adopt).click();
  await expect(page.getByRole("dialog")).toContainText("30/30 → 20/30");
  await confirmDialog(page, forms.anyway);
  await expectScore("20/30");
  await expect(page.getByText(changes.title)).toHaveCount(0);
  await follow(page, classes.nav.history);
  await expect(page.getByRole("row", { name: "Announced in class" })).toContainText("Grace");
  await server.stop();
});

test("a folder of notes becomes a course, and a student reads it", async ({ page, playwright }) => {
  const notes = {
    "第一章 进程/第十节 死锁.md":
      "# 死锁\n\n两个进程互相等待，谁也无法继续。\n\n## 四个条件\n\n缺一不可。",
    "第一章 进程/第二节 调度.md": [
      "调度器决定下一个运行的进程，平均等待时间是 $\\frac{a+b}{2}$。%%期末要考这一题%%",
      "![[就绪 队列.svg|就绪队列]]",
      "```mermaid\nflowchart LR\n  N[新建] --> A[就绪] --> B[运行] --> C[阻塞] --> D[挂起] --> E[终止]\n```",
      "> [!question]- 哪种算法会饿死长作业？\n> 最短作业优先。",
      "接下来看[[第十节 死锁#四个条件|死锁的条件]]。",
    ].join("\n\n"),
    "附件/就绪 队列.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="40"/>',
  };
  for (const [file, text] of Object.entries(notes))
    writeFileAtomic(path.join(home, "操作系统", file), text);
  const report = await reconcile(".", ["import", "操作系统", "imported"]).ends(
    0,
    "1 个单元，共 2 课",
  );
  expect(report).not.toMatch(/警告|错误/);

  const port = await freePort();
  const server = reconcile("imported", ["start"], {
    env: { PORT: String(port), GRADER_SIZE: "1" },
  });
  await server.prints("Reconcile is ready");
  await page.goto(`http://localhost:${port}/zh/learn/diao-du`);
  const text = page.locator("article");
  await expect(page.locator("h1")).toHaveText("第二节 调度");
  await expect(text.locator(".katex")).toBeVisible();
  const diagram = text.locator("[data-mermaid] svg[role=img]:visible");
  await expect(diagram).toContainText("运行");
  await test.step("a phone shows the diagram whole, and the keyboard enlarges it", async () => {
    const { enlarge } = messages.zh.lesson.mdx;
    const viewport = page.viewportSize()!;
    await page.setViewportSize({ width: 360, height: 640 });
    await diagram.scrollIntoViewIfNeeded();
    await expect(diagram).toBeInViewport({ ratio: 0.99 });
    const open = text.getByRole("button", { name: enlarge.open });
    await hydrated(open);
    await open.press("Enter");
    const enlarged = page.getByRole("dialog").locator("svg[role=img]:visible");
    const { width } = (await enlarged.boundingBox())!;
    expect(width).toBeGreaterThan(360);
    await page.keyboard.press("+");
    expect((await enlarged.boundingBox())!.width).toBeGreaterThan(width);
    await page.keyboard.press("Escape");
    await expect(open).toBeFocused();
    await page.setViewportSize(viewport);
  });
  const image = text.getByRole("img", { name: "就绪队列" });
  await image.scrollIntoViewIfNeeded();
  await expect(image).toHaveJSProperty("naturalWidth", 80);
  expect(await page.content()).not.toContain("期末");
  await expect(text.getByText("最短作业优先。")).toBeHidden();
  await text.locator("summary", { hasText: "哪种算法" }).click();
  await expect(text.getByText("最短作业优先。")).toBeVisible();

  await text.getByRole("link", { name: "死锁的条件" }).click();
  await expect(page).toHaveURL(new RegExp(`/zh/learn/si-suo#${encodeURIComponent("四个条件")}$`));
  const mark = page.getByRole("button", { name: messages.zh.lesson.read.mark });
  await hydrated(mark);
  await mark.click();
  await expect(page.getByText(`✓ ${messages.zh.lesson.read.done}`)).toBeVisible();

  await test.step("no guest, instructor or student reads of labs or missions", async () => {
    const site = `http://localhost:${port}`;
    const instructor = await playwright.request.newContext({ baseURL: site });
    const student = await playwright.request.newContext({ baseURL: site });
    expect(
      await expectNoLabsOrMissions(student, site, ["/zh", "/sitemap.xml", "/api/readyz"]),
    ).toEqual(expect.arrayContaining(["/zh/about", "/zh/progress", "/zh/sign-up"]));
    const adminToken = /one-time token.*\s+(\S+)\n/.exec(await server.prints("token"))?.[1];
    await createAccount(instructor, { adminToken });
    const classroom = await createClassroom(instructor);
    await classroom.act("assign", { item: "lesson:diao-du" });
    await classroom.enroll(student, "Grace");
    const classPages = ["", "/help", "/plan", "/weights"].map(
      (end) => `/zh${classroom.path}${end}`,
    );
    expect(await expectNoLabsOrMissions(instructor, site, ["/zh"])).toEqual(
      expect.arrayContaining([...classPages, "/zh/settings", "/zh/admin/users"]),
    );
    expect(await expectNoLabsOrMissions(student, site, ["/zh"])).toContain(classPages[0]);

    // These texts appear only in a browser.
    await page.context().addCookies((await instructor.storageState()).cookies);
    const expectNoMention = async () =>
      expect(await page.locator("body").innerText()).not.toMatch(labsOrMissions);
    await page.reload();
    await expect(page.getByRole("dialog", { name: guestWork.zh.title })).toBeVisible();
    await expectNoMention();
    await press(page, guestWork.zh.yes);
    await expect(page.getByRole("dialog")).toBeHidden();
    for (const [url, name, shown] of [
      [`${classroom.path}/assignments`, chineseClasses.assignments.add, chineseClasses.work.due],
      [`${classroom.path}/weights`, marking.zh.weights.add, marking.zh.weights.byKind],
      ["", messages.zh.site.search, search.zh.hint],
    ] as const) {
      await page.goto(`${site}/zh${url}`);
      await hydrated(button(page, name));
      await press(page, name);
      await expect(page.getByText(shown).last()).toBeVisible();
      await expectNoMention();
    }
    // The list of labs has always had a page, so it now leads to the course.
    for (const [url, status] of [
      ["labs", 200],
      ["missions", 404],
    ]) {
      expect((await page.goto(`${site}/zh/${url}`))?.status()).toBe(status);
      await hydrated(button(page, messages.zh.site.search));
      await expectNoMention();
      expect(await page.title()).not.toMatch(labsOrMissions);
    }
  });

  await page.goto(`http://localhost:${port}/zh/progress`);
  await expect(page.getByRole("heading", { name: messages.zh.progress.keep })).toBeVisible();
  await expect(page.getByRole("region", { name: workFile.zh.title })).not.toContainText("代码");
  await expect(page.locator("footer")).not.toContainText("Kubernetes");
  await expect(page.locator("footer")).not.toContainText(messages.zh.site.glossary.title);
  await server.stop();
});
