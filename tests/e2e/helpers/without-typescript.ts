/** TypeScript takes seconds to start in each lab's page. These spare that to tests about something else. */
import type { BrowserContext, Page } from "@playwright/test";
import { editorFiles } from "@/lib/ui/workspace/editor/editor-files";

/** The file never arrives. A route could do that too, but it would turn off the browser's cache. */
async function withhold(where: Page | BrowserContext, file: string): Promise<void> {
  await where.addInitScript((name) => {
    const { fetch } = window;
    window.fetch = (input, init) =>
      typeof input === "string" && input.endsWith(`/${name}`)
        ? new Promise(() => undefined)
        : fetch(input, init);
  }, file);
}

/** From now on, labs can be edited, but they list no problems and cannot be run. */
export const withoutTypeScript = (where: Page | BrowserContext): Promise<void> =>
  withhold(where, "typescript.js");

/** From now on, the full editor checks no types. */
export const withoutTypeChecker = (where: Page | BrowserContext): Promise<void> =>
  withhold(where, editorFiles.typeChecker);
