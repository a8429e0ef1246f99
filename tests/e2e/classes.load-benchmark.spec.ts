/** The manual's capacity is true only while the benchmark's student sends what a browser sends. */
import { expect, type Page } from "@playwright/test";
import { closeConnections } from "@/bench/load/http";
import { labCode } from "@/bench/load/labs";
import { homePage, labPage, lessonPage, readPages, withoutHash } from "@/bench/load/pages";
import { Results } from "@/bench/load/results";
import { Student } from "@/bench/load/student";
import { rushThroughVisit } from "@/bench/load/visit";
import { root } from "@/scripts/launcher/root.mjs";
import { submit } from "./helpers/api";
import { inMinutes } from "./helpers/classroom";
import { test } from "./helpers/fixtures";
import { paste, referenceOf } from "./helpers/lab";

const lab = "workqueue";

/** Requests are of one kind if they differ only in a submission's id, a query's values or a chunk. */
function listKinds(requests: Iterable<string>): string[] {
  const kinds = [...requests].map((request) =>
    withoutHash(request)
      .replace(/(\/_next\/static\/).*(\.\w+)$/, "$1*$2")
      .replace(/(\/api\/submissions\/)[\w-]+/, "$1*")
      .replaceAll(/=[^&]*/g, "=*"),
  );
  return [...new Set(kinds)].toSorted();
}

async function visitAsBenchmark(page: Page, url: string, classPage: string): Promise<string[]> {
  const { viewer } = await (await page.request.get("/api/viewer")).json();
  const cookies = await page.context().cookies();
  const cookie = cookies.map(({ name, value }) => `${name}=${value}`).join("; ");
  const person = { id: viewer.id as string, cookie };
  const site = await readPages({ url, classPage }, root, person, [lab]);

  const results = new Results();
  await rushThroughVisit(new Student(site, person, await labCode(lab), results));
  closeConnections();
  expect([...results.errors]).toEqual([]);
  return listKinds(results.sent);
}

/** Opens a page, and waits until its scripts have run and the network is quiet. */
async function open(page: Page, path: string): Promise<void> {
  const classwork = page.waitForResponse("/api/classes/next");
  await page.goto(path);
  await classwork;
  await page.waitForLoadState("networkidle");
}

async function solveAndSubmit(page: Page): Promise<void> {
  await page.locator(".monaco-editor .view-line").first().waitFor();
  const savedHint = page.waitForResponse("/api/items");
  await page.getByRole("tab", { name: "Hints" }).click();
  await page
    .getByRole("button", { name: /^Show hint 1/ })
    .first()
    .click();
  await savedHint;

  const saved = page.waitForResponse((response) => response.request().method() === "PUT");
  for (const [name, text] of Object.entries(referenceOf(lab))) {
    await page.getByRole("tab", { name }).click();
    await paste(page, text);
  }
  await saved;

  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(page.getByText("All visible tests pass", { exact: true }).first()).toBeVisible();
  const verdict = page.waitForRequest(/\/events$/);
  const assignments = page.waitForResponse(/\/api\/classes\/labs\//);
  await page
    .getByRole("button", { name: /^Submit/ })
    .first()
    .click();
  await Promise.all([verdict, assignments]);
}

test("the load benchmark's student sends the same kinds of request as a browser", async ({
  baseURL,
  classroom,
  newPage,
}) => {
  await classroom.act("assign", { item: `lab:${lab}`, points: 10, due: inMinutes(24 * 60) });
  const classPage = `/en${classroom.path}`;
  const simulated = await newPage();
  const real = await newPage();
  for (const { request } of [simulated, real]) {
    await classroom.enroll(request, "Ada");
    // A lab's page also loads the last submission, and the known mistakes if that has failed.
    await submit(
      request,
      referenceOf(lab, () => "export {};"),
    );
  }
  const ofBenchmark = await visitAsBenchmark(simulated, baseURL!, classPage);

  const sent: string[] = [];
  real.context().on("request", (request) => {
    const url = request.url();
    if (url.startsWith(baseURL!)) sent.push(`${request.method()} ${url.slice(baseURL!.length)}`);
  });
  for (const path of [homePage, classPage, lessonPage]) await open(real, path);
  await real.goto(labPage(lab));
  await solveAndSubmit(real);
  await open(real, homePage);

  await expect.poll(() => listKinds(sent)).toEqual(ofBenchmark);
});
