import type { BrowserContext, Page } from "@playwright/test";

/** Labs open with the text area from now on. It is quicker to load and to type into than the full editor. */
export async function preferPlainEditor(where: Page | BrowserContext, more = {}): Promise<void> {
  await where.addInitScript(
    (settings) => {
      // The sandbox's frames have no storage.
      if (window === top) localStorage.setItem("reconcile.editor", settings);
    },
    JSON.stringify({ editor: "plain", ...more }),
  );
}
