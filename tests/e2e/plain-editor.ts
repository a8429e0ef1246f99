import type { BrowserContext, Page } from "@playwright/test";

/** Labs open with the text area from now on. It is quicker to load and to type into than the full editor. */
export async function preferPlainEditor(
  where: Page | BrowserContext,
  more = {},
  storagePrefix = "",
): Promise<void> {
  await where.addInitScript(
    ([key, settings]) => {
      // The sandbox's frames have no storage.
      if (window === top) localStorage.setItem(key, settings);
    },
    [`${storagePrefix}reconcile.editor`, JSON.stringify({ editor: "plain", ...more })] as const,
  );
}
