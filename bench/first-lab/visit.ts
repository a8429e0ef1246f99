import type { Browser } from "@playwright/test";
import type { MonacoApi } from "@/lib/ui/workspace/editor/themes";
import { Link, type Network, type Transfer } from "./link";

/** How far a visit had come when something appeared. */
export interface Milestone {
  readonly ms: number;
  readonly bytes: number;
}

export interface Visit {
  readonly editor: Milestone;
  readonly result: Milestone;
  /** The first type error is marked. All that a lab needs has arrived by then. */
  readonly types: Milestone;
  /** The times are counted from the visit's start. */
  readonly transfers: readonly Transfer[];
}

/**
 * Opens a lab with an empty cache, as a student in a hurry would: types a line as soon as the editor
 * is there, and runs the tests at once.
 */
export async function visitLab(browser: Browser, address: URL, network: Network): Promise<Visit> {
  const link = await Link.open(address.origin, network);
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  page.setDefaultTimeout(90_000);
  const start = Date.now();
  /** @param readTime returns the page's time once its condition holds. A locator would look only every half second */
  const reach = async (readTime: () => number | false | null): Promise<Milestone> => {
    const found = await page.waitForFunction(readTime, undefined, { polling: 20 });
    const time = Number(await found.jsonValue());
    return { ms: time - start, bytes: link.countBytesAt(time) };
  };

  try {
    await page.goto(link.url + address.pathname, { waitUntil: "commit" });
    const editor = await reach(
      () => document.querySelector(".monaco-editor.focused .view-line") && Date.now(),
    );
    await page.keyboard.press("ControlOrMeta+Home");
    await page.keyboard.insertText("export const mistyped: string = 1;\n");
    await page.keyboard.press("ControlOrMeta+Enter");
    const [result, types] = await Promise.all([
      reach(() => document.querySelector("#workspace-results [data-test]") && Date.now()),
      reach(() => {
        const { editor: all } = (window as unknown as { monaco: MonacoApi }).monaco;
        return (
          all.getModelMarkers({}).some(({ message }) => /number.*string/.test(message)) &&
          Date.now()
        );
      }),
    ]);
    await link.waitUntilIdle();

    const transfers = link.transfers.map((transfer) => ({
      ...transfer,
      start: transfer.start - start,
      end: (transfer.end ?? Date.now()) - start,
    }));
    return { editor, result, types, transfers };
  } finally {
    await page.close();
    link.close();
  }
}
