import { readFileSync } from "node:fs";
import path from "node:path";
import type { Browser, Page } from "@playwright/test";
import type { LabManifest } from "@/lib/contract/lab";
import type { MonacoApi } from "@/lib/ui/workspace/editor/themes";

/** A built checkout, and the URL of its server. */
export interface Site {
  readonly checkout: string;
  readonly url: string;
}

export function readManifest(checkout: string, lab: string): LabManifest {
  const file = path.join(checkout, "build", "labs", lab, "manifest.json");
  return JSON.parse(readFileSync(file, "utf8")) as LabManifest;
}

/** Opens a lab in the full editor, writes the reference solution, and runs it once to warm up. */
export async function openSolved(
  browser: Browser,
  { checkout, url }: Site,
  lab: string,
): Promise<Page> {
  const solution = readManifest(checkout, lab).files.flatMap(({ path: file, readonly }) =>
    readonly
      ? []
      : [{ file, text: readFileSync(path.join(checkout, "labs", lab, "solution", file), "utf8") }],
  );
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  page.setDefaultTimeout(5 * 60_000);
  await page.goto(`${url}/en/labs/${lab}`);
  await page.locator(".monaco-editor .view-line").first().waitFor();
  await page.locator(".monaco-editor").first().click();
  await page.evaluate((written) => {
    const { monaco } = window as unknown as { monaco: MonacoApi };
    for (const { file, text } of written)
      monaco.editor.getModel(monaco.Uri.parse(`file:///${file}`))?.setValue(text);
  }, solution);
  await page.keyboard.press("Control+Enter");
  await page.getByText(/^All (visible )?tests pass$/).waitFor();
  return page;
}

/** Opens a file, and puts the cursor at its end. */
export async function openFile(page: Page, file: string): Promise<void> {
  await page.keyboard.press("Control+p");
  await page.getByRole("option").getByText(file, { exact: true }).click();
  await page.getByRole("listbox").waitFor({ state: "hidden" });
  await page.locator(".monaco-editor.focused").waitFor();
  await page.keyboard.press("Control+End");
}
