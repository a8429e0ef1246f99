/**
 * browser.json has the records that release 1.2 left in Chromium, and the account's drafts at that
 * time. In each of two labs, Ada finished the first file, opened three hints, ran the tests, and
 * added a comment that did not reach the server.
 */
import "fake-indexeddb/auto";
import { describe, expect, it, onTestFinished } from "vitest";
import { computeStatus } from "@/lib/contract/stage-status";
import { workspaceLab } from "@/app/[locale]/labs/[lab]/workspace-lab";
import { hintCounts, itemPrefix } from "@/lib/contract/work-items";
import { labDrafts } from "@/lib/progress/client";
import { labRuns } from "@/lib/progress/client/runs";
import { carryOverHintCounts } from "@/lib/ui/workspace/hint-stages";
import { openBrowser, readProfile } from "./released-browser";
import { findRecutLab, openDraft, partsOf } from "./v1.2/labs";

const profile = readProfile("v1.2");

describe.each([
  {
    id: "workqueue",
    locale: "en",
    file: "queue.ts",
    passed: ["queue", "shutdown"],
    hints: { queue: 2, shutdown: 2, "rate-limited": 1 },
  },
  {
    id: "informer",
    locale: "zh",
    file: "indexer.ts",
    passed: ["indexer"],
    hints: { indexer: 2, reflector: 1, failures: 1 },
  },
] as const)("a browser that used 1.2 for $id", ({ id, locale, file, passed, hints }) => {
  const lab = findRecutLab(id);
  const shown = workspaceLab(lab.current, locale);

  it("opens its unsent file beside the current starter, and sends it", async () => {
    const { server, progress } = await openBrowser(profile, id);
    const device = profile.localStorage["reconcile-device"]!;
    const drafts = labDrafts({ progress, lab: id, device, fetch: server.fetch });
    onTestFinished(() => drafts.close());
    const files = (await drafts.load())!;
    await drafts.flush();
    expect(openDraft(lab, locale, { files, starter: drafts.starter() })).toEqual({
      ...shown.starter,
      [file]: `${lab.released.solution[file]}// unsent\n`,
    });
    expect(drafts.status()).toEqual({ state: "server" });
    expect(server.draft?.files).toEqual(files);
  });

  it("counts its stages for their parts, and drops the results of the old tests", async () => {
    const { progress } = await openBrowser(profile, id);
    const runs = labRuns({ progress, lab: id, labVersion: shown.version });
    const { evidence, last } = await runs.load();
    const { done } = computeStatus({ stages: shown.groups }, evidence);
    expect(done.toSorted()).toEqual(partsOf(lab, passed).toSorted());
    expect(last).toBeUndefined();
  });

  it("keeps hints open for the stages whose hints were opened, and for no others", async () => {
    const { storage } = await openBrowser(profile, id);
    const stored = hintCounts((await storage.get("items", itemPrefix.hints + id))?.text ?? "");
    const counts = carryOverHintCounts(stored, shown, shown.groups.length);
    const opened = shown.groups.flatMap((stage, index) =>
      counts[index] ? [[stage.id, counts[index]]] : [],
    );
    const expected = Object.entries(hints).flatMap(([stage, count]) =>
      partsOf(lab, [stage]).map((part) => [part, count]),
    );
    expect(Object.fromEntries(opened)).toEqual(Object.fromEntries(expected));
  });
});
