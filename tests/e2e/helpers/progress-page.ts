import { expect, type Page } from "@playwright/test";
import { wholeLab } from "@/lib/contract/evidence";
import { en as text } from "@/lib/i18n/messages/progress";
import type { Reader } from "@/lib/progress/client/reader";

/** A guest's work. A stage is `lab/stage`, and a mission is the stage `cluster/<mission>`. */
export interface Seed {
  lessons?: string[];
  passes?: string[];
  stages?: string[];
}

/** Stores a guest's work in the browser, as earlier visits would have, and reloads. The page must be a progress page, which creates the databases. */
export async function seedProgress(page: Page, seed: Seed): Promise<void> {
  await expect
    .poll(() => page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name)))
    .toEqual(expect.arrayContaining(["reconcile-guest", "reconcile-runs-guest"]));
  await page.evaluate(async ({ lessons = [], passes = [], stages = [] }) => {
    const put = (database: string, store: string, key: string, record: object) =>
      new Promise<void>((resolve, reject) => {
        const opening = indexedDB.open(database);
        opening.onerror = () => reject(opening.error);
        opening.onsuccess = () => {
          const writing = opening.result.transaction(store, "readwrite");
          writing.objectStore(store).put(record, key);
          writing.oncomplete = () => resolve();
          opening.result.close();
        };
      });
    const now = Date.now();
    for (const lesson of lessons)
      await put("reconcile-guest", "lessons", lesson, { lesson, readAt: now, synced: false });
    for (const lab of passes)
      await put("reconcile-guest", "passes", lab, { lab, labVersion: "1", passedAt: now });
    for (const [index, [lab, stage]] of stages.map((each) => each.split("/")).entries()) {
      const record = { lab, stage, doneAt: now + index, synced: false };
      await put("reconcile-runs-guest", "stages", `${lab}\n${stage}`, record);
    }
  }, seed);
  await page.reload();
}

/** Unfolds the table on the English progress page. */
export async function openProgressTable(page: Page): Promise<void> {
  await page.getByRole("heading", { name: text.lessons }).click();
}

/** Waits until later pages will know that a stage has passed. By default, that is the whole lab. */
export async function waitForPass(page: Page, lab: string, stage = wholeLab): Promise<void> {
  await page.waitForFunction(
    ([lab, stage]) => {
      const key = Object.keys(localStorage).find((name) => name.endsWith("reconcile-reader"));
      const reader = JSON.parse(localStorage.getItem(key ?? "") ?? "{}") as Partial<Reader>;
      return reader.evidence?.[lab]?.some((pass) => pass.stage === stage);
    },
    [lab, stage] as const,
  );
}
