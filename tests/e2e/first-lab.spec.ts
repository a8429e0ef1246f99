/** A student's first lab, often on a slow connection. `npm run bench -- first-lab --requests` lists its requests. */
import { expect, test } from "@playwright/test";
import { sum } from "d3-array";
import { visitLab } from "@/bench/first-lab/visit";
import { messages } from "@/lib/i18n/messages";
import { press } from "./helpers/controls";
import { hold } from "./helpers/hold";
import { paste } from "./helpers/lab";

const { workspace } = messages.en;
const typeCheckerFiles = /type-checker|standard-library|monaco\.worker|\/_reconcile\/api\//;

test("a first lab stays within its budget of bytes, and fetches nothing twice", async ({
  browser,
  baseURL,
}) => {
  const network = { bitsPerSecond: Infinity, roundTripMs: 0 };
  const { transfers } = await visitLab(browser, new URL("/en/labs/workqueue", baseURL), network);
  const files = transfers.filter(({ path }) => !path.startsWith("/api/"));
  const toRun = files.filter(({ path }) => !typeCheckerFiles.test(path));

  expect(sum(toRun, ({ bytes }) => bytes)).toBeLessThan(2_700_000);
  expect(sum(files, ({ bytes }) => bytes)).toBeLessThan(2_900_000);
  const paths = files.map(({ path }) => path);
  expect(paths).toEqual([...new Set(paths)]);
});

test("the type checker waits for the first result, and both then work offline", async ({
  page,
  context,
}) => {
  const requested: string[] = [];
  context.on("request", (request) => requested.push(request.url()));
  const releaseTests = await hold(page, "**/_reconcile/labs/workqueue/*.js");
  const releaseCompiler = await hold(page, "**/typescript.js");
  const results = page.locator("#workspace-results");
  const problems = page.locator("#workspace-problem-list");
  await page.goto("/en/labs/workqueue");
  await page.locator(".monaco-editor .view-line").first().waitFor();
  await press(page, workspace.run.run);
  await expect(results).toContainText(workspace.run.running);

  releaseCompiler();
  // The compiler has answered when it has a hint for this line.
  await paste(page, "export const on = True;\n");
  await expect(problems).toContainText("True");
  expect(requested.filter((url) => typeCheckerFiles.test(url))).toEqual([]);
  releaseTests();
  await expect(results).toContainText("not written yet");
  await paste(page, "export const text: string = 1;\n");
  await expect(problems).toContainText("not assignable to type 'string'");

  await context.setOffline(true);
  await paste(page, "export const count: number = true;\nexport const broken = (;\n");
  await press(page, workspace.run.run);
  await expect(results).toContainText("Expression expected");
  await expect(problems).toContainText("not assignable to type 'number'");
});
