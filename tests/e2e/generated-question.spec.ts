import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { builtFile } from "@/lib/content/files/built-files";
import type { QuestionGenerator } from "@/lib/contract/generated-question";
import { en as words } from "@/lib/i18n/messages/generated-question";
import { root } from "@/scripts/launcher/root.mjs";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { answerGenerated, readLessonDaysAgo } from "./helpers/generated-question";
import { watchForProblems } from "./helpers/watch-for-problems";

test("a lesson's generated question loads on demand, survives a failed load, and is explained", async ({
  page,
  baseURL,
}) => {
  const problems = watchForProblems(page, baseURL ?? "");
  const scripts = new Set<string>();
  page.on("request", (request) => {
    const { pathname } = new URL(request.url());
    if (pathname.startsWith("/generators/")) scripts.add(pathname);
  });
  await page.setViewportSize({ width: 390, height: 844 });
  await readLessonDaysAgo(page, "/en/learn/high-availability");

  await page.route("**/generators/*", (route) => route.abort());
  await page.goto("/en/review");
  await expect(page.getByRole("alert").filter({ hasText: words.notLoaded })).toContainText(
    words.notLoadedAdvice,
  );
  await page.unroute("**/generators/*");
  await page.getByRole("button", { name: words.again }).click();

  await answerGenerated(page, "lease-holder");
  expect(scripts).toEqual(new Set(["/generators/lease-holder.js"]));
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  await expectAccessibleInBothThemes(page);
  expect(problems).toEqual([]);
});

test("every generator makes the same questions in the browser as in Node", async ({ page }) => {
  const listed = JSON.parse(readFileSync(`${root}/${builtFile.generators}`, "utf8")) as {
    id: string;
  }[];
  expect(listed.length).toBeGreaterThan(0);
  // The browser and Node run this same function.
  const generate = async (url: string) => {
    const { default: generator } = (await import(url)) as { default: QuestionGenerator };
    return JSON.stringify([await generator.generate(1), await generator.generate(2 ** 40)]);
  };
  await page.goto("/en/about");
  for (const { id } of listed) {
    const path = `/generators/${id}.js`;
    const script = await (await page.request.get(path)).body();
    const inNode = await generate(`data:text/javascript;base64,${script.toString("base64")}`);
    expect(await page.evaluate(generate, path), id).toBe(inNode);
  }
});
