import { expect, test, type Page } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { demonstrationWords } from "@/cluster/ui/demonstration/words";
import { freeClusterWords } from "@/cluster/ui/free-cluster/words";
import type { PartialSolution } from "@/lib/contract/partial-solution";
import { messages } from "@/lib/i18n/messages";
import { Problem } from "@/lib/i18n/problem";
import { runsDatabaseName } from "@/lib/progress/client/database-name";
import { createAccount } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { referenceOf, writeFiles, showTab } from "./helpers/lab";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";
import { runCommand, screenOf } from "./helpers/terminal";

const { passed: words, run, close, pane } = messages.en.workspace;
const listing = (page: Page, name: string) => page.getByRole("group", { name, exact: true });

/** Passes a lab in the browser, with the reference solution after an edit. */
async function pass(page: Page, lab: string, edit?: (text: string) => string): Promise<void> {
  await page.goto(`/en/labs/${lab}`);
  for (const [file, text] of Object.entries(referenceOf(lab, edit)))
    await replaceFile(page, file, text);
  await button(page, run.run).click();
  await expect(page.getByRole("heading", { name: words.title })).toBeInViewport();
}

/** The lab's page tests and stores a guest's mix in the background, after a run. */
function readPartialSolution(page: Page, lab: string): Promise<PartialSolution> {
  return page.evaluate(
    async ({ name, key }) => {
      const finish = <T>(request: IDBRequest<T>): Promise<T> =>
        new Promise((resolve) =>
          request.addEventListener("success", () => resolve(request.result)),
        );
      const database = await finish(indexedDB.open(name));
      const runs = database.transaction("runs").objectStore("runs");
      return ((await finish(runs.get(key))) as { mix: PartialSolution }).mix;
    },
    { name: runsDatabaseName(null), key: lab },
  );
}

test.beforeEach(({ page }) => preferPlainEditor(page));

test("after a pass, a student watches their code work in the cluster", async ({ page }) => {
  const terminal = screenOf(page);
  const demonstration = page.getByRole("region", { name: demonstrationWords.en.label });

  await test.step("for a lab without a part, the cluster shows the idea in its own code", async () => {
    await pass(page, "runtime-adapter");
    await page.getByRole("link", { name: words.cluster.runIdea }).click();
    await expect(demonstration).toContainText(demonstrationWords.en.noPart);
    await expect(terminal).toContainText(/n\d\s+web/);
  });

  await test.step("a lab with a part leads to a cluster that runs the student's code, also after a reload", async () => {
    await pass(page, "workqueue", (text) =>
      text.replace("this.metrics.get(item);", '$& console.log("my queue hands out", item);'),
    );
    await page.reload();
    await showTab(page, pane.results);
    await page.locator("[data-success]").getByRole("link", { name: words.cluster.runOwn }).click();
    await expect(demonstration).toContainText(demonstrationWords.en.running.mine);
    await expect(demonstration).toContainText(demonstrationWords.en.origins.run);
    await expect(demonstration).toContainText(consoleWords.en.part.whole);
    await expect(terminal).toContainText(/guestbook\s+3\/3/);
  });

  await test.step("its part, objects, decisions and log lines are on the first screen, and in order on a phone", async () => {
    const { running, objects, lines } = demonstrationWords.en;
    const pane = (name: string) => page.getByRole("region", { name });
    const evidence = [
      pane("What your rate_limiters.ts decided").getByText(/succeeded after \d\d/),
      page.getByRole("heading", { name: running.mine }),
      pane(lines)
        .getByRole("listitem")
        .filter({ hasText: /my queue hands out.*queue\.ts:\d+/ })
        .last(),
      pane(objects)
        .getByRole("row", { name: /Running/ })
        .first(),
    ];
    await page.setViewportSize({ width: 1366, height: 650 });
    for (const one of evidence) await expect(one).toBeInViewport();
    await expectAccessibleInBothThemes(page);
    await page.setViewportSize({ width: 390, height: 844 });
    const tops = await Promise.all(evidence.map(async (one) => (await one.boundingBox())!.y));
    expect(tops).toEqual(tops.toSorted((a, b) => a - b));
    await page.setViewportSize({ width: 1366, height: 650 });
  });

  await test.step("one click shows the rest of the same cluster, where the part can be switched", async () => {
    await button(page, demonstrationWords.en.showAll).click();
    await expect(button(page, consoleWords.en.clock.pause)).toBeVisible();
    await expect(terminal).toContainText(/guestbook\s+3\/3/);
    // Either copy of the controller manager may be the leader.
    await runCommand(
      page,
      "(journal controller-manager; journal controller-manager-2) | grep hands | tail -1",
    );
    await expect(terminal).toContainText("my queue hands out");
    await button(page, consoleWords.en.sources.reference).click();
    await button(page, demonstrationWords.en.showDemonstration).click();
    await expect(demonstration).toContainText(demonstrationWords.en.running.reference);
    await expect(demonstration).not.toContainText("Chose a wait");
  });
});

test("a finished stage runs in the cluster, beside the reference's other files", async ({
  page,
}) => {
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  const results = page.locator("#workspace-results");
  const offer = page.locator("main header").getByRole("link", { name: words.cluster.runOwn });
  const cardOffer = results.getByRole("link", { name: /^Watch your request_info.ts/ });
  const terminal = screenOf(page);
  const demonstration = page.getByRole("region", { name: demonstrationWords.en.label });
  const reference = referenceOf("handler-chain")["request_info.ts"]!;
  const renamingLog = (when: string) =>
    reference.replace("const subresource =", `$& third === "log" && ${when} ? "my-log" :`);
  async function runWith(text: string): Promise<void> {
    await writeFiles(page, { "request_info.ts": text });
    await button(page, run.run).click();
  }

  await test.step("a file that fails a later stage's test is not offered", async () => {
    await page.goto("/en/labs/handler-chain");
    await runWith(renamingLog("true"));
    await expect(results).toContainText("Stage 1 complete");
    await expect(results).toContainText(/Together they fail “Watches do not .*” in Stage 4/);
    await expect(offer.or(cardOffer)).toBeHidden();
  });

  await test.step("one click plays a demonstration, whose result the student's file decides", async () => {
    // kubectl names a container when it asks for a log, and the lab's tests don't.
    await runWith(renamingLog('query.has("container")'));
    await expect(cardOffer).toBeInViewport();
    await expect(offer).toHaveCount(0);
    await runWith(`${renamingLog('query.has("container")')}export const tidied = true;`);
    await expect(results).not.toContainText(messages.en.workspace.results.stale);
    await expect(button(page, run.run)).toBeVisible();
    await expect(results).toContainText(/Stage 1 complete.*Watch your request_info.ts/);
    await expect(results.locator('[data-status="failed"]')).toHaveCount(0);
    await cardOffer.click();
    await expect(demonstration).toContainText(demonstrationWords.en.running.mine);
    await expect(demonstration).toContainText(
      "Yours: request_info.ts. The lab's other files are the reference solution's.",
    );
    await expect(terminal).toContainText(/cannot list resource "pods"[^]*"pods\/my-log"/);
    await expect(demonstration).toContainText("as get on pods/my-log");
    await expect(demonstration).toContainText(demonstrationWords.en.origins.mix);
    await expect(demonstration).not.toContainText(demonstrationWords.en.edited);
    expect(requests.filter((url) => url.includes("/solution"))).toEqual([]);
  });

  await test.step("the cluster keeps that file after a run that breaks it", async () => {
    await demonstration.getByRole("link", { name: demonstrationWords.en.back }).click();
    await showTab(page, pane.results);
    await expect(cardOffer).toBeVisible();
    await runWith("export {};");
    await expect(results).not.toContainText("Stage 1 complete");
    await expect(offer).toBeInViewport();
    await page.goto("/en/labs/cluster?lab=handler-chain");
    await expect(demonstration).toContainText(demonstrationWords.en.edited);
    await page.goto("/en/labs/cluster");
    await page.getByRole("radio", { name: "Handler chain: Mine" }).check({ force: true });
    await expect(page.getByText("Yours: request_info.ts.")).toBeVisible();
  });

  await test.step("a resumed cluster keeps its version of the file, and offers the newer one", async () => {
    const ask = (name: string) =>
      `kubectl get --raw '/api/v1/namespaces/default/pods/${name}/log?container=a' --as=alice`;
    await runCommand(page, ask("first"), /"first"[^]*pods\/my-log/);
    await page.goto("/en/labs/handler-chain");
    await runWith(reference);
    await expect
      .poll(async () => (await readPartialSolution(page, "handler-chain")).files["request_info.ts"])
      .toBe(reference);
    await page.goto("/en/labs/cluster");
    await expect(page.getByText(freeClusterWords.en.olderCode("Handler chain"))).toBeVisible();
    await runCommand(page, ask("second"), /"second"[^]*pods\/my-log/);
    await button(page, freeClusterWords.en.fresh).click();
    await runCommand(page, ask("third"), /"third"[^]*pods\/log/);
  });
});

test("after a pass, a student compares solutions, later on a phone too, and is told when they are withheld", async ({
  page,
}) => {
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));

  await test.step("the first lab is compared with both solutions, which come only on request", async () => {
    await pass(page, "reconcile-loop", (text) => `// my own words\n${text}`);
    expect(requests.filter((url) => url.endsWith("/solution"))).toEqual([]);
    const html = await (await page.request.get("/en/labs/reconcile-loop")).text();
    expect(html).not.toMatch(/allSettled|one at a time, or all at once/);

    await button(page, words.compare.open).click();
    await expect(page.getByRole("dialog")).toContainText("one at a time, or all at once?");
    await expect(listing(page, "Yours: controller.ts")).toContainText("// my own words");
    const reference = listing(page, "Reference: controller.ts");
    await expect(reference.locator("[data-kind=keyword]").first()).toHaveText("import");
    await expect(reference).not.toContainText("// my own words");
    await listing(page, words.compare.right)
      .getByRole("button", { name: words.compare.versions.alternative })
      .click();
    await expect(listing(page, "Second solution: controller.ts")).toContainText("allSettled");
    await page.getByRole("dialog").getByRole("tab", { name: "reconcile.ts" }).click();
    await expect(listing(page, "Second solution: reconcile.ts")).toContainText("surplus");
    await expectAccessibleInBothThemes(page);
    await button(page, close).click();
  });

  await page.getByRole("textbox", { name: "controller.ts" }).fill("// begun again");
  await button(page, run.run).click();
  await expect(page.getByRole("heading", { name: words.title })).toBeHidden();
  await page.setViewportSize({ width: 390, height: 844 });
  await page.reload();

  await button(page, words.open).click();
  await button(page, words.compare.open).click();
  await expect(listing(page, "Reference: controller.ts")).toBeVisible();
  await button(page, words.compare.versions.yours).click();
  await expect(listing(page, "Yours: controller.ts")).toContainText("// begun again");
  await expect(listing(page, "Reference: controller.ts")).toBeHidden();
  await button(page, close).click();

  const { status, code, text } = new Problem("withheld");
  await page.route(/\/solution(\?check)?$/, (route) =>
    route.fulfill({ status, json: { code, message: text } }),
  );
  await button(page, words.open).click();
  await expect(page.getByRole("link", { name: words.cluster.runOwn }).first()).toBeVisible();
  await button(page, words.compare.open).click();
  await expect(page.getByRole("dialog")).toContainText(text.en + words.compare.withheld);
});

test("a signed-in student who has not submitted is asked before comparing, in any lab", async ({
  page,
}) => {
  await createAccount(page.request);
  await pass(page, "reconcile-loop");
  await button(page, words.compare.open).click();
  await expect(page.getByRole("dialog")).toContainText(words.compare.submitTitle);
  await button(page, words.compare.anyway).click();
  await expect(listing(page, "Reference: controller.ts")).toBeVisible();
});
