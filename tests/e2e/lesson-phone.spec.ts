import { expect, type Page, test } from "@playwright/test";

test.use({ viewport: { width: 390, height: 664 }, javaScriptEnabled: false });

/** These lessons open with an exercise or a tour, which has the first screen. */
const withOpening = /\/(why-kubernetes|kubectl-apply)$/;

/** Puts a lesson in the place of the open one. That keeps the styles and fonts, which take as long to load as the text. */
async function showLesson(page: Page, lesson: string): Promise<void> {
  const response = await page.request.get(lesson, { headers: { connection: "close" } });
  await expect(response).toBeOK();
  const html = (await response.text()).replace(/<script.*?<\/script>/gs, "");
  const isShown = await page.evaluate((source) => {
    const next = new DOMParser().parseFromString(source, "text/html");
    const [ours, theirs] = [document, next].map((each) =>
      [...each.querySelectorAll("head link[rel=stylesheet]")].map((link) => link.outerHTML).join(),
    );
    if (ours !== theirs) return false;
    document.body.replaceWith(next.body);
    // The layout requests any font that no earlier lesson has used.
    document.body.getBoundingClientRect();
    return document.fonts.status === "loaded";
  }, html);
  if (!isShown) await page.goto(lesson);
}

for (const locale of ["en", "zh"]) {
  test(`on a phone, a lesson begins on the first screen, and its open text needs no sideways scrolling (${locale})`, async ({
    page,
  }) => {
    await page.goto(`/${locale}/course`);
    const links = await page
      .locator(`a[href^="/${locale}/learn/"]`)
      .evaluateAll((all) => all.map((link) => link.getAttribute("href") ?? ""));
    expect(new Set(links).size).toBeGreaterThan(10);

    await page.goto(links[0]!);
    for (const lesson of new Set(links)) {
      await showLesson(page, lesson);
      const { firstLine, cutOff } = await page.locator("article").evaluate(measure);

      if (!withOpening.test(lesson)) expect.soft(firstLine, lesson).toBeLessThan(664 - 80);
      expect.soft(cutOff, lesson).toEqual([]);
      expect.soft(await page.locator("article").evaluate(listMisshapenYaml), lesson).toEqual([]);
    }
  });
}

test("on a phone, each further row of a wrapped line has an arrow, and an option keeps its dashes", async ({
  page,
}) => {
  await page.goto("/en/learn/access-control");
  const lines = await page.locator("article pre .line:visible").evaluateAll((all) =>
    all.map((line) => ({
      furtherRows: line.clientHeight - Number.parseFloat(getComputedStyle(line).lineHeight),
      arrows: Number.parseFloat(getComputedStyle(line, "::after").height),
    })),
  );

  const wrapped = lines.filter(({ furtherRows }) => furtherRows > 5);
  expect(wrapped.length).toBeGreaterThan(5);
  for (const { furtherRows, arrows } of wrapped) expect(arrows).toBeCloseTo(furtherRows, -1);
  await expect(page.locator("pre .dashes:visible").first()).toHaveCSS("white-space", "nowrap");
});

test("on a phone, a wrapped table's values stay under their headings", async ({ page }) => {
  await page.goto("/en/learn/why-kubernetes");
  const table = page.locator("article pre", { hasText: "UP-TO-DATE" }).first();
  const leftOf = async (text: string) =>
    (await table.getByText(text, { exact: true }).boundingBox())!.x;

  await expect(table.getByText("AGE", { exact: true })).toBeVisible();
  expect(await leftOf("5s")).toBeCloseTo(await leftOf("AGE"), 0);
  expect(await leftOf("3/3")).toBeCloseTo(await leftOf("READY"), 0);
});

/** Runs in the page. */
function measure(article: Element) {
  const visible = (selector: string) =>
    [...article.querySelectorAll(selector)].filter((each) => each.checkVisibility());
  const boxes = visible(
    "pre, textarea, :has(> * > textarea), :has(> table), :has(> svg[role=img])",
  );

  return {
    firstLine: visible("p")[0]!.getBoundingClientRect().top,
    cutOff: boxes
      .filter((box) => box.scrollWidth > box.clientWidth + 1)
      .map((box) => box.textContent!.slice(0, 40)),
  };
}

/** Runs in the page. Lists the YAML lines, also in folds, that continue at or to the left of their key. */
function listMisshapenYaml(article: Element) {
  const lines = [...article.querySelectorAll("pre .line")].filter((line) =>
    /^ *(- +)*[\w./-]+:( |$)/.test(line.textContent!),
  );
  if (!lines.every((line) => line.checkVisibility()))
    for (const fold of article.querySelectorAll("details")) fold.open = true;

  const leftOfKey = (line: Element) => {
    let offset = /^ *(?:- +)*/.exec(line.textContent!)![0].length;
    const texts = document.createTreeWalker(line, NodeFilter.SHOW_TEXT);
    while (texts.nextNode() && offset >= texts.currentNode.textContent!.length)
      offset -= texts.currentNode.textContent!.length;
    const range = new Range();
    range.setStart(texts.currentNode, offset);
    range.setEnd(line, line.childNodes.length);

    const [key, ...rest] = range.getClientRects();
    return rest.some(
      ({ top, left, width }) => width > 0 && top > key!.top + 8 && left < key!.left + 4,
    );
  };

  return lines
    .filter((line) => line.checkVisibility())
    .filter(leftOfKey)
    .map((line) => line.textContent!.trim());
}
