import type { OpenedTests } from "@/lib/contract/hidden-tests";
import { loadEachOnce } from "@/lib/browser/download";
import { type BrowserGraderOptions, createBrowserGrader } from "@/lib/grader/browser/client";
import type { Locale } from "@/lib/i18n/locales";
import type { HiddenTests, WorkspaceLab } from "@/lib/ui/workspace/types";
import { createTestTools } from "./debugging.client";
import { createLazy } from "./lazy";
import { requestWithheld } from "./solutions.client";

/** The hidden tests have a sandbox of their own. Nothing is fetched until they are asked for. */
export function createHiddenTests(
  lab: WorkspaceLab,
  urls: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">,
  locale: Locale,
): HiddenTests & { close(): void } {
  const route = `/api/labs/${lab.id}/hidden-tests`;
  const load = loadEachOnce(async (url) => {
    const opened = await requestWithheld<OpenedTests>(url, locale);
    if (!opened) throw new Error("The hidden tests could not be fetched.");
    if ("refusal" in opened) throw new Error(opened.refusal);
    if (opened.version !== lab.version) throw new Error("The lab has changed. Reload the page.");
    return opened;
  });
  const grader = createLazy(() =>
    createBrowserGrader({
      ...urls,
      lab: { ...lab, tests: lab.tests.map((test) => ({ ...test, hidden: false })) },
      loadBundle: async () => (await load(route)).bundle,
    }),
  );
  return {
    check: () => requestWithheld(`${route}?check`, locale),
    tools: createTestTools(grader.get, async () => (await load(route)).sources),
    close: () => grader.end((it) => it.dispose()),
  };
}
