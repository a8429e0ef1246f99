import { expect, test, type Page } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { sourceWords } from "@/cluster/ui/source/words";
import lab from "@/labs/workqueue/lab";
import { messages } from "@/lib/i18n/messages";
import { expectBriefly } from "./helpers/briefly";
import { hydrated } from "./helpers/hydrated";
import { paste } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { translateLikeChrome } from "./helpers/translator";
import { withoutTypeChecker, withoutTypeScript } from "./helpers/without-typescript";

const words = messages.en.workspace;
const editor = (page: Page) => page.getByRole("textbox", { name: /queue\.ts/ });

/** The lab with the text area, in which Tab indents. */
async function openPlain(page: Page): Promise<void> {
  await preferPlainEditor(page, { tabLeaves: { monaco: false, plain: false } });
  await page.goto("/en/labs/workqueue");
  await expect(editor(page)).toBeVisible();
}

/** Puts the cursor behind the first place where the text stands. */
async function cursorAfter(page: Page, text: string): Promise<void> {
  await editor(page).evaluate((area: HTMLTextAreaElement, text) => {
    const at = area.value.indexOf(text) + text.length;
    area.focus();
    area.setSelectionRange(at, at);
  }, text);
}

test("what the page writes into the text area can be undone, key by key, and the cursor stays at its word", async ({
  page,
}) => {
  await withoutTypeScript(page);
  await openPlain(page);
  await editor(page).press("ControlOrMeta+a");
  await page.keyboard.insertText("export  const one=1;\nexport const two  = 2;\n");
  const typed = await editor(page).inputValue();

  await cursorAfter(page, "const two");
  await page.keyboard.press("Tab");
  const indented = typed.replace("const two", "const two  ");
  await expect(editor(page)).toHaveValue(indented);
  await page.keyboard.press("ControlOrMeta+/");
  const commented = indented.replace("export const two", "// export const two");
  await expect(editor(page)).toHaveValue(commented);
  await page.keyboard.press("ControlOrMeta+/");
  // The button takes the focus; the text area, its cursor.
  await page.getByRole("button", { name: words.tools.format }).click();
  await expect(editor(page)).toHaveValue("export const one = 1;\nexport const two = 2;\n");
  await expect(page.getByRole("button", { name: words.tools.format })).toBeFocused();
  await editor(page).focus();
  expect(
    await editor(page).evaluate((area: HTMLTextAreaElement) =>
      area.value.slice(0, area.selectionStart),
    ),
  ).toMatch(/const two ?$/);

  for (const before of [indented, commented, indented, typed]) {
    await page.keyboard.press("ControlOrMeta+z");
    await expect(editor(page)).toHaveValue(before);
  }
  await page.keyboard.press("ControlOrMeta+Shift+z");
  await expect(editor(page)).toHaveValue(indented);

  // Another file has an undo of its own.
  const other = lab.files.find((file) => file.path !== "queue.ts" && !file.readonly)?.path ?? "";
  await page.getByRole("tab", { name: other }).click();
  await page.getByRole("textbox", { name: other }).press("ControlOrMeta+End");
  await page.keyboard.type("// here");
  await page.keyboard.press("ControlOrMeta+z");
  await expect(page.getByRole("textbox", { name: other })).toHaveValue(/\/\/ $/);
  await page.getByRole("tab", { name: "queue.ts", exact: true }).click();
  await editor(page).press("ControlOrMeta+z");
  await expect(editor(page)).toHaveValue(typed);
  await page.getByRole("tab", { name: other }).click();
  await expect(page.getByRole("textbox", { name: other })).toHaveValue(/\/\/ $/);
});

test("the text area keeps a line's indentation, and its undo outlasts a change of layout", async ({
  page,
}) => {
  await withoutTypeScript(page);
  await openPlain(page);
  const starter = await editor(page).inputValue();
  const line = '    throw new Error("not written yet: Queue.len");';
  await cursorAfter(page, line);
  await page.keyboard.type("x");
  await page.keyboard.press("ControlOrMeta+z");
  await page.keyboard.type("\nnext");
  await expect(editor(page)).toHaveValue(starter.replace(line, `${line}\n    next`));

  await page.setViewportSize({ width: 390, height: 800 });
  await page.getByRole("tab", { name: words.guide.hints, exact: true }).click();
  await page.keyboard.press("ControlOrMeta+z");
  await expect(editor(page)).toBeFocused();
  await page.keyboard.press("ControlOrMeta+z");
  await expect(editor(page)).toHaveValue(starter);
});

/** Presses a key with Ctrl, as another layout reports it. Playwright's own keyboard is a US one. */
async function pressWithCtrl(
  page: Page,
  key: { key: string; code: string; windowsVirtualKeyCode: number },
  { shift = false } = {},
): Promise<void> {
  const input = await page.context().newCDPSession(page);
  const modifiers = shift ? 10 : 2;
  for (const type of ["rawKeyDown", "keyUp"] as const)
    await input.send("Input.dispatchKeyEvent", { type, modifiers, ...key });
}

const germanSlash = { key: "/", code: "Digit7", windowsVirtualKeyCode: 55 };
const russian = {
  slash: { key: ".", code: "Slash", windowsVirtualKeyCode: 191 },
  z: { key: "я", code: "KeyZ", windowsVirtualKeyCode: 90 },
  k: { key: "л", code: "KeyK", windowsVirtualKeyCode: 75 },
};

test("the full editor says how to leave it, and works with formatting and a German layout", async ({
  page,
}) => {
  const lines = page.locator(".monaco-editor .view-lines").first();
  await withoutTypeScript(page);
  await page.goto("/en/labs/workqueue");
  await expect(lines.locator(".view-line").first()).toBeVisible();

  await test.step("it tells a screen reader how to leave it", async () => {
    await expect(editor(page)).toHaveAccessibleName(/F6.*Ctrl\+M/);
    await page.keyboard.press("Control+m");
    await expect(editor(page)).toHaveAccessibleName("Code in queue.ts");
  });

  await test.step("it keeps its cursor and its undo when the code is formatted", async () => {
    await lines.click();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.insertText("const  one=1;\nconst word  = 2;\nconst  last=3;");
    await page.keyboard.press("ArrowUp");
    await page.keyboard.press("Home");
    for (let i = 0; i < "const word".length; i++) await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Shift+Alt+KeyF");
    await expect(lines).toHaveText(/const.one.=.1;const.word.=.2;const.last.=.3;/);
    await page.keyboard.type("s");
    await expect(lines).toContainText(/words.=.2/);
    await page.keyboard.press("ControlOrMeta+z");
    await page.keyboard.press("ControlOrMeta+z");
    await expect(lines).toHaveText(/const..one=1;const.word..=.2;const..last=3;/);
  });

  await test.step("a comment is toggled on a German layout", async () => {
    await paste(page, "one;");
    await pressWithCtrl(page, germanSlash, { shift: true });
    await expect(lines).toHaveText(/^\/\/.one;$/);
    await page.keyboard.press("Control+/");
    await expect(lines).toHaveText("one;");
  });
});

test("the text area says how to leave it, and works with a Russian layout", async ({ page }) => {
  await withoutTypeScript(page);
  await openPlain(page);

  await test.step("it tells a screen reader and a zoomed window how to leave it", async () => {
    await expect(editor(page)).toHaveAccessibleName(/F6.*Ctrl\+M/);
    // This is a window of 1280 by 1024 pixels at 400%.
    await page.setViewportSize({ width: 320, height: 256 });
    await page.getByRole("tab", { name: words.pane.editor, exact: true }).click();
    await expect(page.getByRole("button", { name: words.edit.tabIndents })).toBeVisible();
  });

  await test.step("shortcuts work on a Russian layout", async () => {
    await editor(page).fill("two;");
    await pressWithCtrl(page, russian.slash);
    await expect(editor(page)).toHaveValue("// two;");
    await pressWithCtrl(page, russian.z);
    await expect(editor(page)).toHaveValue("two;");
    await pressWithCtrl(page, russian.k);
    await expect(page.getByRole("dialog", { name: messages.en.site.search })).toBeVisible();
  });
});

test("the cluster's source editor toggles a comment on a German layout", async ({ page }) => {
  const source = sourceWords.en;
  await withoutTypeChecker(page);
  await page.goto("/en/missions/one-pod-does-all?seed=1");
  const tab = page.getByRole("tab", { name: consoleWords.en.tabs.source });
  await hydrated(tab);
  await tab.click();
  await page.getByRole("combobox", { name: source.part, exact: true }).selectOption("kube-proxy");
  await paste(page, "one;");
  await pressWithCtrl(page, germanSlash, { shift: true });
  await expect(page.locator(".view-lines")).toHaveText(/^\/\/.one;$/);
});

test("keys belong to the input method while it composes; Ctrl+S saves and says so", async ({
  page,
}) => {
  await openPlain(page);
  await editor(page).fill("// ");
  const ime = await page.context().newCDPSession(page);
  await ime.send("Input.imeSetComposition", {
    text: "diao he",
    selectionStart: 7,
    selectionEnd: 7,
  });
  await page.keyboard.press("ControlOrMeta+/");
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(page.locator("#workspace-results")).toBeHidden();
  await ime.send("Input.insertText", { text: "调和" });
  await expect(editor(page)).toHaveValue("// 调和");

  // Asked when all listeners have had the key.
  const press = await page.evaluateHandle(() => ({
    taken: new Promise((done) => {
      addEventListener(
        "keydown",
        (event) => {
          if (event.key === "s") setTimeout(() => done(event.defaultPrevented));
        },
        true,
      );
    }),
  }));
  await expectBriefly(page.locator("#workspace-editor"), words.save.nowDevice, () =>
    page.keyboard.press("ControlOrMeta+s"),
  );
  expect(await press.evaluate(({ taken }) => taken)).toBe(true);
  await page.reload();
  await expect(editor(page)).toHaveValue("// 调和");
});

test("a translated page keeps its code, copies what was written, and goes on working", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto("/en/learn/workqueue");
  const block = page.locator("[data-code]").first();
  await hydrated(block);
  const code = await block.locator("pre").textContent();
  const inline = await page.locator("article p code").allTextContents();
  await page.evaluate(translateLikeChrome);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^[^a-z]+$/);
  expect(await page.locator("article p code").allTextContents()).toEqual(inline);
  await block.getByRole("button", { name: "COPY" }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(code);

  await openPlain(page);
  await page.evaluate(translateLikeChrome);
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(page.locator(`[data-test="${lab.startsAt}"]`)).toContainText("not written yet");
  await editor(page).fill("export const a = 1;");
  await expect(page.locator('[data-state="device"]')).toBeVisible();
  expect(
    await page
      .locator("code, pre, kbd, samp, textarea")
      .evaluateAll((all) =>
        all.filter((it) => (it as HTMLElement).translate).map((it) => it.outerHTML),
      ),
  ).toEqual([]);
});
