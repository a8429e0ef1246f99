/** Tests the next steps that a failure offers to a student without a teacher. */
import { expect, type Locator, type Page, test } from "@playwright/test";
import { demonstrationPath } from "@/lib/contract/demonstration";
import type { SourceFiles } from "@/lib/contract/report";
import { scratchFile } from "@/lib/contract/scratch-test";
import { messages } from "@/lib/i18n/messages";
import { expectAccessible } from "./helpers/axe";
import { button } from "./helpers/controls";
import { manifestOf, referenceOf, showTab } from "./helpers/lab";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";

const words = messages.en.workspace;
const openFailure = (page: Page): Locator =>
  page.locator("[data-status=failed] > details[open]:visible");

test.use({ viewport: { width: 1280, height: 800 } });

async function run(page: Page, files: SourceFiles): Promise<void> {
  for (const [name, text] of Object.entries(files)) await replaceFile(page, name, text);
  await page.keyboard.press("ControlOrMeta+Enter");
}

async function chooseHelp(page: Page, item: string): Promise<void> {
  await openFailure(page).getByRole("button", { name: words.debug.moreLabel }).click();
  await page.getByRole("menuitem", { name: item, disabled: false }).click();
}

function change(text: string | undefined, from: string | RegExp, to: string): string {
  const changed = text!.replace(from, to);
  expect(changed).not.toBe(text);
  return changed;
}

test("a failure begins with its cause, and leads to a scratch test, a question and the solution", async ({
  page,
  context,
}) => {
  const file = "admission_chain.ts";
  const withoutAwait = change(
    manifestOf("admission-chain").starter[file],
    'throw new Error("not written yet: AdmissionChain.admit");',
    `for (const plugin of this.#plugins) {
      if (plugin.handles(attributes.operation)) plugin.admit?.(attributes);
    }`,
  );
  const failure = openFailure(page);
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await preferPlainEditor(page);
  await page.goto("/en/labs/admission-chain");
  await run(page, { [file]: withoutAwait });

  await test.step("the diagnosis and the values need no scrolling", async () => {
    const diagnosis = failure.locator("[data-missing-awaits]");
    const values = failure.locator("[data-comparison]");
    for (const part of [diagnosis, values]) await expect(part).toBeInViewport({ ratio: 1 });
    expect((await diagnosis.boundingBox())!.y).toBeLessThan((await values.boundingBox())!.y);
  });

  await test.step("the question has the task, the code, the failure and the tutor's rules", async () => {
    await chooseHelp(page, words.debug.copyQuestion);
    await expect(failure.getByText(words.debug.copied)).toBeVisible();
    const question = await page.evaluate(() => navigator.clipboard.readText());
    for (const part of ["Don't write or dictate", "## Stage 1", withoutAwait.trim(), "missing at"])
      expect(question).toContain(part);
    expect(question).not.toContain("## Stage 2");
  });

  await test.step("the comparison opens at the stage's function", async () => {
    await chooseHelp(page, words.debug.compare);
    await button(page, words.solution.show).click();
    await expect(page.getByRole("dialog").getByText("await plugin.admit")).toBeInViewport();
    await page.keyboard.press("Escape");
  });

  await test.step("a copy of the test runs with other input, and is kept", async () => {
    const scratch = page.getByRole("textbox", { name: scratchFile });
    await chooseHelp(page, words.scratch.open);
    await expect(scratch).toHaveValue(/t\s*\.expect\(/);
    const own = change(
      await scratch.inputValue(),
      /(\(t\) => \{)/,
      '$1 t.expect(1 + 1, "Mine").toBe(3);',
    );
    await scratch.fill(own);
    await page.keyboard.press("ControlOrMeta+Enter");
    await expect(failure).toContainText(/Mine.*expected3actual2/);
    await expect(page.getByText(words.debug.kinds.scratch)).toBeVisible();
    await expectAccessible(page);

    await page.reload();
    await showTab(page, words.pane.results);
    await expect(failure.locator("[data-missing-awaits]")).toBeVisible();
    await chooseHelp(page, words.scratch.open);
    await expect(scratch).toHaveValue(own);
  });
});

test("a change that breaks an earlier stage shows in the bar, and the task stays", async ({
  page,
}) => {
  const file = "admission_chain.ts";
  const reference = referenceOf("admission-chain");
  const oneRound = change(
    reference[file],
    / {4}const reinvocation = \{[^]*?\n {2}\}\n/,
    "    await this.#round(attributes);\n  }\n",
  );
  const onCopy = change(
    reference[file],
    "attributes.reinvocation = reinvocation;",
    "attributes = { ...attributes, reinvocation };",
  );
  const plugin = "default_toleration_seconds.ts";
  await preferPlainEditor(page);
  await page.goto("/en/labs/admission-chain");
  await run(page, { [plugin]: reference[plugin]!, [file]: oneRound });
  await page.getByRole("button", { name: "Continue to Stage 4" }).click();
  await run(page, { [file]: onCopy });

  await expect(page.locator("#workspace-results [data-failing]").first()).toHaveAttribute(
    "data-stage",
    "mutate",
  );
  await showTab(page, words.guide.task);
  await expect(page.getByRole("heading", { name: /^Stage 4 · / })).toBeVisible();
  await expect(page.getByRole("note").filter({ hasText: "which passed before" })).toBeVisible();
});

test("a guest sees the case of a hidden test, and the later test that keeps a file out of the cluster", async ({
  page,
}) => {
  const { "taint_toleration.ts": taints, "normalize_score.ts": normalize } =
    referenceOf("scheduler");
  const failure = openFailure(page);
  await preferPlainEditor(page);
  await page.goto("/en/labs/scheduler");
  // Only a hidden test has this node.
  const failsHidden = change(taints, "let count = 0;", '$& if (nodeInfo.name === "k3") return 0;');
  await run(page, { "normalize_score.ts": normalize!, "taint_toleration.ts": failsHidden });

  await test.step("the hidden case has its values", async () => {
    await button(page, words.debug.runHidden).click();
    await expect(failure.locator("[data-comparison]")).toBeVisible();
    await failure.getByRole("button", { name: words.dock.source }).click();
    await expect(page.locator("#workspace-dock")).toContainText("hidden");
    await page.keyboard.press("Escape");
  });

  // Only the last stage scores nodes that have pods.
  const thrower = '$& if (nodeInfo.pods.length > 0) throw new Error("busy node");';
  await run(page, { "taint_toleration.ts": change(taints, "let count = 0;", thrower) });
  await expect(page.getByText(words.passed.cluster.rejectedTitle)).toBeVisible();
  await page.goto(demonstrationPath("en", "scheduler"));
  await page.getByRole("link", { name: words.passed.cluster.openFailure }).click();
  await expect(failure).toContainText("busy node");
  await failure.getByRole("button", { name: "See values" }).click();
  await expect(page.locator("[data-visit]").first()).toBeVisible();
});
