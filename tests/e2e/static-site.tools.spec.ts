import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { writeFileAtomic } from "@/lib/files";
import { editorFiles } from "@/lib/ui/workspace/editor/editor-files";
import { serveFiles } from "../helpers/file-server";
import { startCommand, stopCommands } from "./helpers/command";
import { button } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { expectNoLabsOrMissions, labsOrMissions } from "./helpers/mentions";
import { watchForProblems } from "./helpers/watch-for-problems";

const exercise = `
<Exercise id="double" title="Double it">

Return twice \`n\`.

~~~ts title="starter"
export const double = (n: number) => n;
~~~

~~~ts title="checks"
double(3); // => 6
~~~

~~~ts title="answer"
export const double = (n: number) => 2 * n;
~~~

</Exercise>
`;

const quiz = `questions:
  - id: drift
    prompt: Do two clocks agree for long?
    options:
      - { id: never, text: Never, correct: true, explanation: They drift apart. }
      - { id: always, text: Always, explanation: They run at different rates. }
`;

let home: string;
test.beforeAll(() => {
  home = mkdtempSync(path.join(tmpdir(), "reconcile tools "));
});
test.afterAll(() => {
  stopCommands();
  rmSync(home, { recursive: true, force: true, maxRetries: 10 });
});

test("an export gains each tool when the course starts to use it", async ({ page }) => {
  const course = path.join(home, "course");
  const out = path.join(course, "out");
  const lesson = path.join(course, "content/time/clocks/en.mdx");
  const write = (file: string, text: string) => writeFileAtomic(path.join(course, file), text);
  const reconcile = (...args: string[]) =>
    startCommand(path.resolve("scripts/reconcile.mjs"), args, course, { COURSE_DIR: course });
  const files = await serveFiles(out, ["/notes/"]);
  const site = `http://localhost:${files.port}/notes/`;
  const problems = watchForProblems(page, site);
  async function exportAndOpen(): Promise<string[]> {
    // An open lesson loads scripts when it marks itself as read, and the export replaces them.
    await page.goto("about:blank");
    await reconcile("export", "--url", site).ends(0, "Exported");
    await page.goto(`${site}en/learn/clocks/`);
    const always = ["formulas", "search"];
    return readdirSync(path.join(out, "_reconcile")).filter((name) => !always.includes(name));
  }

  await test.step("prose needs none, and not the editor's scripts either", async () => {
    write(
      "content/course.yaml",
      "languages: [en]\nmodules:\n  - { id: time, title: Time, lessons: [{ id: clocks }] }\n",
    );
    writeFileAtomic(
      lesson,
      "---\ntitle: Clocks\nsummary: Why clocks differ.\nminutes: 1\n---\n\nTwo clocks never agree for long.\n",
    );
    write("content/time/clocks/quiz.yaml", quiz);
    expect(await exportAndOpen()).toEqual([]);
    await hydrated(page.getByRole("button", { name: /Search/ }));
    const chunks = path.join(out, "_next/static/chunks");
    const scripts = readdirSync(chunks).map((name) => readFileSync(path.join(chunks, name)));
    expect(scripts.some((script) => script.includes(editorFiles.typeChecker))).toBe(false);
  });

  await test.step("it has no labs or missions, and mentions none", async () => {
    const pages = readdirSync(out, { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".html"))
      .map((file) => file.replaceAll(path.sep, "/"));
    expect(pages).toContain("en/progress/index.html");
    await expectNoLabsOrMissions(page.request, site, pages);
    expect(readFileSync(path.join(out, "sitemap.xml"), "utf8")).not.toMatch(labsOrMissions);
  });

  await test.step("an exercise needs the sandbox", async () => {
    appendFileSync(lesson, exercise);
    expect(await exportAndOpen()).toEqual(["sandbox"]);
    const block = page.locator('[data-exercise="double"]');
    await hydrated(button(block, "Run"));
    await button(block, "Run").click();
    await expect(block.locator("[data-check=failed]")).toContainText("Got 3");
  });

  await test.step("a try-it needs the cluster too", async () => {
    const advice = await reconcile("new", "try-it", "scale", "--lesson", "clocks").ends(0, "scale");
    appendFileSync(lesson, `\n${/<Cluster [^]*<\/Cluster>/.exec(advice)?.[0]}\n`);
    expect(await exportAndOpen()).toEqual(["cluster", "sandbox"]);
    const runs = page.getByRole("button", { name: /^Run: / });
    await hydrated(runs.first());
    for (const run of await runs.all()) await run.click();
    await expect(page.getByText(consoleWords.en.tryIt.done)).toBeVisible();
  });

  files.close();
  expect(problems).toEqual([]);
});
