import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import type { SourceFiles } from "@/lib/contract/report";
import { filterFiles } from "@/lib/contract/starter-changes";
import { messages } from "@/lib/i18n/messages";
import type { MonacoApi } from "@/lib/ui/workspace/editor/themes";
import { createAccount } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { confirmDialog } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { chooseStage, chooseTool, listStages, manifestOf, paste, referenceOf } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";

type WithMonaco = typeof window & { monaco: MonacoApi };

const words = messages.en.workspace;
const solution = (lab: string, file: string) =>
  readFileSync(`labs/${lab}/solution/${file}`, "utf8");
const openTab = (page: Page) =>
  page.getByRole("tablist", { name: words.files.open }).getByRole("tab", { selected: true });
const ticked = (page: Page) => page.locator("nav [data-done]");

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

/** Selects the first match of a pattern in the open file. */
function select(page: Page, pattern: string): Promise<void> {
  return page.evaluate((wanted) => {
    const [editor] = (window as WithMonaco).monaco.editor.getEditors();
    const [match] = editor?.getModel()?.findMatches(wanted, false, true, true, null, false) ?? [];
    if (!editor || !match) throw new Error(`The open file has no ${wanted}.`);
    editor.setSelection(match.range);
    editor.revealRangeInCenter(match.range);
    editor.focus();
  }, pattern);
}

/** The texts of all files that the full editor has loaded, by path. */
function readModels(page: Page): Promise<Record<string, string>> {
  return page.evaluate(() => {
    const models = (window as WithMonaco).monaco.editor.getModels();
    return Object.fromEntries(models.map((model) => [model.uri.path.slice(1), model.getValue()]));
  });
}

test("a stage is typed key by key, with and without semicolons, on a computer that is never idle", async ({
  page,
}) => {
  await page.addInitScript(() => void (window.requestIdleCallback = () => 0));
  await page.goto("/en/labs/workqueue");
  await expect.poll(() => page.locator(".monaco-editor .view-line").count()).toBeGreaterThan(0);
  await expect.poll(() => lineAtCursor(page)).toContain("not written yet: Queue.add");
  const { keyboard } = page;
  const suggestions = page.locator(".suggest-widget.visible");
  const readQueue = async () => (await readModels(page))["queue.ts"];
  /** Types a text, and presses Enter while the suggestion is selected. */
  async function enterAt(suggestion: string, text: string): Promise<void> {
    await keyboard.type(text.slice(0, -1));
    // A request for an earlier word may still be pending, and Escape cancels only a visible list.
    await page.evaluate(() => {
      const [editor] = (window as WithMonaco).monaco.editor.getEditors();
      editor?.trigger("test", "hideSuggestWidget", {});
    });
    await keyboard.type(text.slice(-1));
    await expect(suggestions.locator(".focused .label-name")).toHaveText(suggestion);
    await keyboard.press("Enter");
  }

  await test.step("Enter completes a part of a word, and starts a line after a whole one", async () => {
    await select(page, "throw new Error.*");
    await enterAt("return", "if (this.dirty.has(item)) return");
    await enterAt("dirty", "this.dir");
    await keyboard.type(".add(item);\nif (!this.processing.has(item)) {\n");
    await enterAt("#enqueue", "this.#enq");
    await keyboard.type("(item)");
    expect(await readQueue()).toContain(`
    if (this.dirty.has(item)) return
    this.dirty.add(item);
    if (!this.processing.has(item)) {
      this.#enqueue(item)
    }
  }
`);
  });

  await test.step("a new name gets no suggestion", async () => {
    await select(page, "throw new Error.*");
    await keyboard.type("// Count the items.\nlet wait");
    await keyboard.press("Control+Space");
    await expect(suggestions).toContainText("No suggestions.");
    await keyboard.press("Escape");
    await keyboard.type("\nwait = this.queue.length; return wait");
  });

  await test.step("the stage passes", async () => {
    await select(page, "throw new Error.*");
    await keyboard.type("const item = this.queue.shift()\nthis.processing.add(item)\n");
    await keyboard.type("this.dirty.delete(item)\nreturn {\nitem,\n");
    await enterAt("false", "shutdown: false");
    await select(page, "throw new Error.*");
    await keyboard.type(
      "this.processing.delete(item);\nif (this.dirty.has(item)) this.#enqueue(item);",
    );
    await keyboard.press("ControlOrMeta+s");
    await keyboard.press("ControlOrMeta+Enter");
    await expect(ticked(page)).toHaveCount(1);
  });
});

test("one undo reverses one action in all files, and one redo repeats it", async ({ page }) => {
  await page.goto("/en/labs/workqueue");
  await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();
  const { keyboard } = page;
  const { starter } = manifestOf("workqueue");
  const readFiles = async () => filterFiles(await readModels(page), (path) => path in starter);
  const openFile = (name: string) => page.getByRole("tab", { name }).click();
  /** Returns the files as the action left them. It ends with the action undone. */
  async function expectOneStep(act: () => Promise<void>): Promise<SourceFiles> {
    const before = await readFiles();
    await act();
    await expect.poll(readFiles).not.toEqual(before);
    await expect(page.getByRole("dialog")).toHaveCount(0);
    const after = await readFiles();
    for (const [keys, files] of [
      ["z", before],
      ["Shift+z", after],
      ["z", before],
    ] as const) {
      await keyboard.press(`ControlOrMeta+${keys}`);
      expect(await readFiles()).toEqual(files);
    }
    return after;
  }
  async function rename(name: string, newName: string): Promise<void> {
    await cursorAt(page, name);
    await keyboard.press("F2");
    await page.locator(".rename-box input:focus").fill(newName);
    await keyboard.press("Enter");
  }

  const opened = await readFiles();
  await paste(page, `${starter["queue.ts"]}const  spaced = 1;\n`);
  await openFile("delaying.ts");
  await paste(page, `${starter["delaying.ts"]}new  Queue(null!).shutdown();\n`);

  await test.step("formatting, while its button has the focus", async () => {
    const after = await expectOneStep(() =>
      page.getByRole("button", { name: words.tools.format }).click(),
    );
    expect(after["queue.ts"]).toContain("const spaced");
  });

  await test.step("a quick fix, which is offered only if it belongs in the open file", async () => {
    await expect(page.locator("#workspace-problem-list")).toContainText("Did you mean 'shutDown'");
    const fixes = page.locator(".action-widget").first();
    const after = await expectOneStep(async () => {
      await cursorAt(page, "shutdown();");
      // Monaco drops the request if a check of the previous step's text ends meanwhile.
      await expect(async () => {
        await keyboard.press("ControlOrMeta+.");
        await expect(fixes.locator(".focused")).toContainText("spelling", { timeout: 5_000 });
      }).toPass();
      expect(await fixes.innerText()).not.toContain("Declare method");
      await keyboard.press("Enter");
    });
    expect(after["delaying.ts"]).toContain("(null!).shutDown();");
  });

  await test.step("a rename across files", async () => {
    const after = await expectOneStep(() => rename("DelayingQueue<T> extends", "Later"));
    expect(after["rate_limiting.ts"]).toContain("import { Later }");
  });

  await test.step("a rename that reaches the API's declarations", async () => {
    await expectOneStep(() => rename("addAfter(item", "addLater"));
    expect(Object.values(await readModels(page)).join()).not.toContain("addLater");
  });

  await test.step("a reset of a file that is not open", async () => {
    await openFile("rate_limiting.ts");
    await chooseTool(page, words.tools.reset);
    await expectOneStep(() => confirmDialog(page, "Reset 1 file"));
    await expect(page.getByRole("button", { name: words.reset.undo })).toBeHidden();
  });

  await test.step("earlier edits can still be undone, and nothing before them", async () => {
    for (const name of ["delaying.ts", "queue.ts"]) {
      await openFile(name);
      await keyboard.press("ControlOrMeta+z");
      expect((await readFiles())[name]).toBe(opened[name]);
      await keyboard.press("ControlOrMeta+z");
    }
    expect(await readFiles()).toEqual(opened);
  });
});

test("a student finds their way around the largest lab on a laptop and a phone", async ({
  page,
}) => {
  const { starter } = manifestOf("kubelet");
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto("/en/labs/kubelet");
  await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();

  await test.step("a stage opens at its first unwritten function", async () => {
    await expect.poll(() => lineAtCursor(page)).toContain("not written yet: restartsAfter");
    await chooseStage(page, "Stage 8:");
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
    const stages = await listStages(other);
    await expect(stages.filter({ hasText: words.stage.doneElsewhere })).toHaveCount(6);
    await other.keyboard.press("Escape");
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

test("the editor explains names, calls and errors in the student's language, and works with an input method", async ({
  page,
}) => {
  await page.addInitScript(() => void Reflect.deleteProperty(Set.prototype, "union"));
  await page.goto("/zh/labs/workqueue");
  await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();
  const { keyboard } = page;
  const code = [
    "/** Doubles it. @param count how many */",
    "export function twice(count: number, unit = 1) { return count*2 }",
    "export const keys = new Map<string, 1>();",
    'twice("a", 1);',
  ];
  await write(page, "queue.ts", code.join("\n"));
  const act = (id: string) =>
    page.evaluate((wanted) => {
      (window as WithMonaco).monaco.editor.getEditors()[0]?.trigger("test", wanted, {});
    }, `editor.action.${id}`);
  await expect(page.locator("#workspace-problem-list")).toContainText("的参数不能赋给类型");

  await test.step("a hover has the signature and the comment, and the name's uses are marked", async () => {
    await cursorAt(page, 'twice("a"');
    await keyboard.press("ArrowRight");
    await expect(page.locator(".wordHighlightText, .wordHighlightStrong")).toHaveCount(2);
    await act("showHover");
    const hover = page.locator(".monaco-hover:visible");
    await expect(hover).toContainText("function twice(count: number, unit?: number): number");
    await expect(hover).toContainText("@param count — how many");
    await keyboard.press("Escape");
  });

  await test.step("a call shows its current parameter", async () => {
    await cursorAt(page, " 1);");
    await act("triggerParameterHints");
    await expect(page.locator(".parameter-hints-widget .active")).toHaveText("unit?: number");
    await keyboard.press("Escape");
  });

  await test.step("a suggestion has its type", async () => {
    await keyboard.press("ControlOrMeta+End");
    await keyboard.type("keys.ha");
    await expect(page.locator(".suggest-widget .focused")).toContainText("has(key: string)");
    await keyboard.press("Escape");
  });

  await test.step("the outline lists the declarations, and the file can be indented", async () => {
    await act("quickOutline");
    await expect(page.locator(".quick-input-list .label-name")).toHaveText([/twice/, /keys/]);
    await keyboard.press("Escape");
    await act("formatDocument");
    await expect.poll(async () => (await readModels(page))["queue.ts"]).toContain("count * 2");
  });

  await test.step("what a lab or this browser lacks is marked, and nothing that works", async () => {
    const works = "Object.groupBy([1], String); structuredClone(new Map().getOrInsert(1, 2));";
    await write(
      page,
      "queue.ts",
      `${works}\nDate.now();\nnew URL("");\nnew Set().union(new Set());`,
    );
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
        expect.stringMatching(/^2: 实验中不能使用 Date.now.*clock.now/),
        expect.stringMatching(/^3: 实验中不能使用 URL/),
        expect.stringMatching(/^4: 当前版本的浏览器.*不支持 Set.prototype.union/),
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

  await test.step("extensions see a text field, and an input method can write in it", async () => {
    await write(page, "queue.ts", "");
    await page.locator(".monaco-editor .view-lines").first().click();
    // This is how Vimium and its kind decide whether a letter is theirs.
    await expect(page.locator(".monaco-editor textarea:focus")).toBeEditable();

    await page.keyboard.press("ControlOrMeta+End");
    await page.keyboard.type("// fixed ");
    const ime = await page.context().newCDPSession(page);
    for (const word of [["t", "tiao", "tiao he", "调和"], ["，"], ["xun", "xun huan", "循环"]]) {
      for (const text of word) {
        const { length } = text;
        await ime.send("Input.imeSetComposition", {
          text,
          selectionStart: length,
          selectionEnd: length,
        });
      }
      await ime.send("Input.insertText", { text: word.at(-1)! });
    }
    await expect.poll(() => lineAtCursor(page)).toBe("// fixed 调和，循环");
  });

  await test.step("a definition opens in the standard library", async () => {
    await write(page, "queue.ts", "Math.max(1, 2);");
    await cursorAt(page, "max(");
    await keyboard.press("F12");
    await expect.poll(() => lineAtCursor(page)).toContain("max(...values: number[]): number;");
  });
});
