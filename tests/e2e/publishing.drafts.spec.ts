/** A draft is in the preview and nowhere else, and withdrawing a lesson costs students nothing. */
import { readdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { writeFileAtomic } from "@/lib/files";
import { findPublished, releasesIn } from "@/scripts/launcher/site-folder.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { createAccount, submit } from "./helpers/api";
import { copyCheckout } from "./helpers/checkout-copy";
import { createClassroom } from "./helpers/classroom";
import { startCommand, stopCommands } from "./helpers/command";
import { findMarker } from "./helpers/find-marker";
import { fillPlaceholders } from "./helpers/placeholders";

/** It is in the ids of the lesson, its module, its lab and its mission, and so in most of their files. */
const marker = "zqxwv";
const lab = `${marker}-lab`;
const lessonFolder = `content/${marker}-module/${marker}`;
const pages = [`/en/learn/${marker}`, `/en/labs/${lab}`, `/en/missions/${marker}-mission`];

test.afterEach(stopCommands);

for (const kind of ["checkout", "course"]) {
  test(`in a ${kind}, only the preview has a draft`, async ({ page, playwright }) => {
    test.skip(Boolean(process.env.E2E_BASE_URL), "It needs a checkout.");
    const checkout = copyCheckout();
    const folder = kind === "course" ? path.join(checkout, "my course") : checkout;
    const port = await freePort();
    const previewPort = await freePort();
    const env = { PORT: String(port), HOST: "127.0.0.1", GRADER_SIZE: "1" };
    const program = path.join(checkout, "scripts", "reconcile.mjs");
    const run = (line: string) => startCommand(program, line.split(" "), folder, env);
    const read = (file: string) => readFileSync(path.join(folder, file), "utf8");
    const write = (file: string, text: string) => writeFileAtomic(path.join(folder, file), text);
    const edit = (file: string, change: (text: string) => string) =>
      write(file, change(read(file)));
    const findInRelease = () => findMarker(findPublished(releasesIn(folder))!, marker);
    const connect = (to = port) =>
      playwright.request.newContext({ baseURL: `http://localhost:${to}` });
    const markAsDraft = () =>
      edit(`${lessonFolder}/zh.mdx`, (text) => text.replace("---\n", "---\ndraft: yes\n"));
    const author = await connect(previewPort);
    const student = await connect();
    const instructor = await connect();
    const listStatuses = (client = student) =>
      Promise.all(pages.map(async (url) => (await client.get(url)).status()));

    const newCourse = ["new", "course", folder, "--example"];
    if (kind === "course") await startCommand(program, newCourse, checkout).ends(0, "Created");
    await run(`new lab ${lab} --lesson ${marker} --module ${marker}-module --example`).ends(
      0,
      "Created",
    );
    await run(`new mission ${marker}-mission --lesson ${marker}`).ends(0, "Created");
    fillPlaceholders(folder, [lessonFolder, `labs/${lab}`]);
    write(`${lessonFolder}/slides.txt`, marker);
    for (const text of ["en.mdx", "zh.mdx"])
      edit(`${lessonFolder}/${text}`, (old) => `${old}\n[${marker}](slides.txt)\n`);
    markAsDraft();

    const preview = run(`dev --content --port ${previewPort}`);
    await preview.prints("The preview is ready");
    await page.goto(`http://localhost:${previewPort}/en/course`);
    await page
      .getByRole("link", { name: /Draft: / })
      .first()
      .click();
    await expect(page.getByRole("note").filter({ hasText: "Only the preview" })).toBeVisible();
    await page.close();

    const site = run("start");
    const output = await site.prints("Reconcile is ready");
    const adminToken = /one-time token[^]*?\n\s+(\S+)\n/.exec(output)?.[1];
    await createAccount(instructor, { adminToken });
    expect(await listStatuses()).toEqual([404, 404, 404]);
    expect(findInRelease()).toEqual([]);
    expect(await listStatuses(author)).toEqual([200, 200, 200]);
    await preview.stop();

    await test.step("a broken draft blocks nothing, and the check reports it", async () => {
      const files = [
        `${lessonFolder}/en.mdx`,
        `${lessonFolder}/quiz.yaml`,
        `labs/${lab}/solution/durable-store.ts`,
      ];
      const texts = files.map(read);
      for (const file of files) write(file, "questions: [<Half {");

      await run("update").ends(0, `Leaving out the drafts: ${lessonFolder}`);
      await run(`check ${marker} --quick`).ends(1, `${lessonFolder}/quiz.yaml`);
      // The whole built-in course would take minutes, and both kinds share the code of the export.
      if (kind === "course") {
        await run("check --published --quick").ends(0, " 0 failed");
        await run("export").ends(0, "Exported");
        expect(findMarker(path.join(folder, "out"), marker)).toEqual([]);
        expect(findMarker(path.join(folder, ".reconcile", "site"), marker)).toEqual([]);
      }
      files.forEach((file, index) => write(file, texts[index]!));
    });

    const publishDraft = async () => {
      edit(`${lessonFolder}/zh.mdx`, (text) => text.replace("draft: yes\n", ""));
      await run("update").ends(0, "These lessons become public");
      expect(await listStatuses()).toEqual([200, 200, 200]);
    };
    await publishDraft();
    expect(findInRelease()).not.toEqual([]);

    await test.step("withdrawing the lesson keeps the students' work and scores", async () => {
      const classroom = await createClassroom(instructor);
      await classroom.enroll(student, "Ada");
      await classroom.act("assign", { item: `lab:${lab}`, points: 37 });
      const names = readdirSync(path.join(folder, "labs", lab, "solution"));
      const files = Object.fromEntries(
        names.map((name) => [name, read(`labs/${lab}/solution/${name}`)]),
      );
      const save = (revision: number, text: string) =>
        student.put(`/api/drafts/${lab}`, {
          data: { files: { ...files, [names[0]!]: text }, device: "laptop" },
          headers: { "if-match": `"${revision}"` },
        });
      const readScores = async () => {
        const file = await (await instructor.get(`/api${classroom.path}/csv`)).text();
        // The student's requests below change when they were last seen.
        return file.replace(/,\d{4}-\d\d-\d\d \d\d:\d\d,/, ",");
      };
      expect(await submit(student, files, lab)).toBe("passed");
      await expect(await save(0, "// first")).toBeOK();
      const scores = await readScores();
      expect(scores).toContain(",37");

      markAsDraft();
      await run("update").ends(0, 'Class "Fall"');
      expect(await listStatuses()).toEqual([404, 404, 404]);
      expect(findInRelease()).toEqual([]);
      expect(await readScores()).toBe(scores);
      await expect(await save(1, "// from a tab that was still open")).toBeOK();
      await expect(await student.get("/en/progress")).toBeOK();
      await expect(await instructor.get(`/en${classroom.path}`)).toBeOK();

      await publishDraft();
      expect(await readScores()).toBe(scores);
      expect(await (await student.get(`/api/drafts/${lab}`)).text()).toContain("still open");
    });

    await site.stop();
    rmSync(checkout, { recursive: true });
  });
}
