import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import type { MonacoApi } from "@/lib/ui/workspace/editor/themes";
import { createAccount } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { test } from "./helpers/fixtures";
import { manifestOf, referenceOf } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";

type WithMonaco = typeof window & { monaco: MonacoApi };

const words = messages.en.workspace;
const solution = (lab: string, file: string) =>
  readFileSync(`labs/${lab}/solution/${file}`, "utf8");
const openTab = (page: Page) =>
  page.getByRole("tablist", { name: words.files.open }).getByRole("tab", { selected: true });
const stages = (page: Page) => page.getByRole("navigation", { name: words.stage.all });
const ticked = (page: Page) =>
  stages(page).getByRole("button", { name: `(${words.stage.isDone})` });

/** Replaces a file's text in the full editor, without opening it. */
function write(page: Page, file: string, text: string): Promise<void> {
  return page.evaluate(
    (wanted) => {
      const { editor, Uri } = (window as WithMonaco).monaco;
      editor.getModel(Uri.parse(`file:///${wanted.file}`))?.setValue(wanted.text);
    },
    { file, text },
  );
}

function lineAtCursor(page: Page): Promise<string | undefined> {
  return page.evaluate(() => {
    const [editor] = (window as WithMonaco).monaco.editor.getEditors();
    return editor?.getModel()?.getLineContent(editor.getPosition()?.lineNumber ?? 1);
  });
}

/** Puts the cursor at the first place in the open file that has this text. */
function cursorAt(page: Page, text: string): Promise<void> {
  return page.evaluate((wanted) => {
    const [editor] = (window as WithMonaco).monaco.editor.getEditors();
    const model = editor?.getModel();
    if (!editor || !model) throw new Error("No file is open.");
    const at = model.getPositionAt(model.getValue().indexOf(wanted) + 1);
    editor.setPosition(at);
    editor.revealPositionInCenter(at);
    editor.focus();
  }, text);
}

test("a student finds their way around the largest lab on a laptop and a phone", async ({
  page,
}) => {
  const { starter } = manifestOf("kubelet");
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto("/en/labs/kubelet");
  await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();

  await test.step("a stage opens at its first unwritten function", async () => {
    await expect.poll(() => lineAtCursor(page)).toContain("not written yet: restartsAfter");
    await stages(page).getByRole("button", { name: "Stage 8" }).click();
    await expect(page.getByRole("heading", { name: /^Stage 8 · / })).toBeInViewport({ ratio: 1 });
    await expect.poll(() => lineAtCursor(page)).toContain("not written yet: syncPod");
  });

  await test.step("definitions open in given files and in the API, and Back returns", async () => {
    await cursorAt(page, "RuntimeStatus,\n  actions");
    await page.keyboard.press("F12");
    await expect(openTab(page)).toContainText(`runtime_status.ts(${words.files.readonly})`);
    await expect.poll(() => lineAtCursor(page)).toMatch(/export \w+ RuntimeStatus/);
    await page.getByRole("button", { name: words.files.back }).click();
    await expect.poll(() => lineAtCursor(page)).toBe("  status: RuntimeStatus,");

    await cursorAt(page, "Pod,\n  status");
    await page.keyboard.press("F12");
    await expect(openTab(page)).toContainText("@reconcile/api");
    await expect.poll(() => lineAtCursor(page)).toMatch(/(interface|type) Pod\b/);
    await page.getByRole("button", { name: words.files.back }).click();
    await expect(openTab(page)).toHaveText("sync_pod.ts");
  });

  await test.step("references and definitions in other files show in a peek view", async () => {
    await cursorAt(page, "NodeServices extends");
    await page.keyboard.press("Shift+F12");
    await expect(page.locator(".peekview-widget .ref-tree")).toContainText("kubelet.ts");
    await page.keyboard.press("Escape");
    await cursorAt(page, "RuntimeStatus,\n  actions");
    await page.keyboard.press("Alt+F12");
    await expect(page.locator(".peekview-widget .filename")).toHaveText("runtime_status.ts");
    await page.keyboard.press("Escape");
  });

  await test.step("a type error goes away when another file fixes it", async () => {
    const uses =
      'import type { NodeServices } from "./sync_pod";\ndeclare const node: NodeServices;\nnode.helper;\n';
    const problems = page.locator("#workspace-problem-list");
    await write(page, "pleg.ts", `${starter["pleg.ts"]}${uses}`);
    await expect(problems).toContainText("'helper' does not exist");
    await write(
      page,
      "sync_pod.ts",
      `${starter["sync_pod.ts"]}export interface NodeServices { helper?: 1 }`,
    );
    await expect(problems).toHaveText(words.problems.none);
    await write(page, "pleg.ts", starter["pleg.ts"] ?? "");
  });

  await test.step("quick open finds a file by a few letters", async () => {
    await page.keyboard.press("ControlOrMeta+p");
    const list = page.getByRole("listbox", { name: words.files.label });
    await expect(list.getByRole("group", { name: /^Stage 12/ }).getByRole("option")).toHaveText([
      "kubelet.ts",
    ]);
    await expect(page.getByRole("combobox", { name: words.files.search })).toBeFocused();
    await expectAccessible(page, ["wcag2a", "wcag2aa"]);
    await page.keyboard.type("trmn");
    await expect(list.getByRole("option")).toHaveCount(1);
    await page.keyboard.press("Enter");
    await expect(openTab(page)).toHaveText("termination.ts");
    await expect(page.locator(".monaco-editor.focused")).toBeVisible();
    await page.keyboard.press("ControlOrMeta+p");
    await expect(page.getByRole("combobox", { name: words.files.search })).toHaveValue("");
    await page.keyboard.press("Escape");
    await expect(list).toBeHidden();
  });

  await test.step("a correct stage says what it needs, and the code keeps a hundred columns", async () => {
    await write(page, "sync_pod.ts", solution("kubelet", "sync_pod.ts"));
    await page.keyboard.press("ControlOrMeta+Enter");
    const stage8 = page.locator("details[data-state] > summary", { hasText: "Stage 8:" });
    await expect(stage8).toContainText(/Finish Stage \d.* first/);
    const columns = await page.evaluate(
      () => (window as WithMonaco).monaco.editor.getEditors()[0]?.getLayoutInfo().viewportColumn,
    );
    expect(columns).toBeGreaterThanOrEqual(100);
    await page.getByRole("tab", { name: words.guide.task }).click();
    const task = page.getByRole("group", { name: words.guide.task });
    await expect(task).toBeVisible();
    expect(await task.evaluate((pane) => pane.scrollWidth - pane.clientWidth)).toBe(0);
  });

  await test.step("a narrow window shows the open file", async () => {
    await page.setViewportSize({ width: 390, height: 800 });
    await page.getByRole("tab", { name: words.pane.editor, exact: true }).click();
    await expect(openTab(page)).toBeInViewport({ ratio: 0.99 });
  });
});

test("ticks and code agree in another language, on another device and after a pass from outside the page", async ({
  page,
  newPage,
  baseURL,
}) => {
  await preferPlainEditor(page);
  await createAccount(page.request);
  await page.goto("/en/labs/workqueue");
  await expect(page.getByRole("textbox", { name: "queue.ts" })).toBeVisible();
  const queue = solution("workqueue", "queue.ts");
  const noted = `// my note\n${manifestOf("workqueue").starter["rate_limiting.ts"]}`;
  await page.getByRole("tab", { name: "rate_limiting.ts" }).click();
  await page.getByRole("textbox", { name: "rate_limiting.ts" }).fill(noted);
  await page.getByRole("tab", { name: "queue.ts" }).click();
  await page.getByRole("textbox", { name: "queue.ts" }).fill(queue);
  const recorded = page.waitForResponse(
    (response) => response.request().postData()?.includes('"shutdown"') ?? false,
  );
  await page.keyboard.press("ControlOrMeta+Enter");
  await recorded;
  await expect(page.locator('[data-state="server"]')).toBeVisible();

  await test.step("unedited files switch language, and a student's comments stay", async () => {
    await page.goto("/zh/labs/workqueue");
    const file = (name: string) => page.getByLabel(`${name} 的代码`);
    await expect(file("queue.ts")).toHaveValue(queue);
    await expect(file("delaying.ts")).toHaveValue(
      manifestOf("workqueue").translated.zh["delaying.ts"] ?? "",
    );
    await expect(file("rate_limiting.ts")).toHaveValue(noted);
  });

  const other = await newPage({
    storageState: { cookies: await page.context().cookies(), origins: [] },
  });
  await preferPlainEditor(other);

  await test.step("another device has the ticks, and opens the next stage", async () => {
    await other.goto("/en/labs/workqueue");
    await expect(ticked(other)).toHaveCount(5);
    await expect(openTab(other)).toHaveText("delaying.ts");
    await expect(other.getByRole("heading", { name: /^Stage 6 · / })).toBeInViewport();
  });

  /** As the command line does it, which leaves the draft alone. */
  async function submitSolution(lab: string): Promise<void> {
    const response = await page.request.post("/api/submissions", {
      headers: { origin: baseURL ?? "" },
      data: { lab, files: referenceOf(lab) },
    });
    await expect(response).toBeOK();
  }

  await test.step("a pass with other code ticks its stages once that code is loaded", async () => {
    await submitSolution("workqueue");
    await other.reload();
    await expect(
      stages(other).getByRole("button", { name: words.stage.doneElsewhere }),
    ).toHaveCount(6);
    await expect(ticked(other)).toHaveCount(5);
    await other.getByRole("button", { name: words.submit.loadCode }).click();
    await expect(ticked(other)).toHaveCount(11);
    await expect(other.getByRole("textbox")).toHaveValue(solution("workqueue", "delaying.ts"));
  });

  await test.step("without a draft, the editor opens with the submitted code", async () => {
    await submitSolution("reconcile-loop");
    await other.goto("/en/labs/reconcile-loop");
    await expect(other.getByRole("textbox")).toHaveValue(
      solution("reconcile-loop", "reconcile.ts"),
    );
    await expect(ticked(other)).toHaveCount(7);
  });
});

test("the editor marks what a lab or this browser lacks, and nothing that works", async ({
  page,
}) => {
  await page.addInitScript(() => void Reflect.deleteProperty(Set.prototype, "union"));
  await page.goto("/en/labs/workqueue");
  await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();
  const works = "Object.groupBy([1], String); structuredClone(new Map().getOrInsert(1, 2));";
  await write(page, "queue.ts", `${works}\nDate.now();\nnew URL("");\nnew Set().union(new Set());`);
  const marks = () =>
    page.evaluate(() => {
      const { editor, Uri } = (window as WithMonaco).monaco;
      return editor
        .getModelMarkers({ owner: "types", resource: Uri.parse("file:///queue.ts") })
        .map(({ startLineNumber, message }) => `${startLineNumber}: ${message}`)
        .sort();
    });
  await expect
    .poll(marks)
    .toEqual([
      expect.stringMatching(/^2: Date.now is not available in a lab.*clock.now/),
      expect.stringMatching(/^3: URL is not available in a lab/),
      expect.stringMatching(/^4: This version of your browser .* lacks Set.prototype.union/),
    ]);

  await write(page, "queue.ts", "export const 次数 = limit;");
  const readColors = () =>
    page.evaluate(() => {
      const tokens = [...document.querySelectorAll(".monaco-editor .view-line > span > span")];
      const [keyword, chinese, latin] = ["export", "次数", "limit"].map((text) => {
        const token = tokens.find(({ textContent }) => textContent?.includes(text));
        return token && getComputedStyle(token).color;
      });
      return { isHighlighted: keyword !== latin, namesMatch: chinese === latin };
    });
  await expect.poll(readColors).toEqual({ isHighlighted: true, namesMatch: true });
});
