/**
 * browser.json has the records that release 1.3 left in Chromium, and the account's drafts at that
 * time. Ada chose the first track. In each central lab she opened hints of the first three stages,
 * and ran the tests. She finished the work queue, and submitted nothing. The other five labs are
 * half done, and each has a comment that did not reach the server.
 */
import "fake-indexeddb/auto";
import { describe, expect, it, onTestFinished } from "vitest";
import { computeStatus } from "@/lib/contract/stage-status";
import { workspaceLab } from "@/app/[locale]/labs/[lab]/workspace-lab";
import { hintCounts, itemPrefix } from "@/lib/contract/work-items";
import { labDrafts } from "@/lib/progress/client";
import { labRuns } from "@/lib/progress/client/runs";
import { carryOverHintCounts } from "@/lib/ui/workspace/hint-stages";
import { centralLabs, listHalfDoneStages } from "./v1.3/labs";
import { openBrowser, readProfile } from "./released-browser";
import { openDraft } from "./v1.2/labs";

const profile = readProfile("v1.3");

describe.each(centralLabs)("a browser that used 1.3 for $id", (lab) => {
  const { id, released } = lab;
  const isFinished = id === "workqueue";
  const locale = id === "informer" || id === "raft-log" ? "zh" : "en";
  const shown = workspaceLab(lab.current, locale);

  it("opens its first file as it was left, and sends it", async () => {
    const { server, progress } = await openBrowser(profile, id);
    const device = profile.localStorage["reconcile-device"]!;
    const drafts = labDrafts({ progress, lab: id, device, fetch: server.fetch });
    onTestFinished(() => drafts.close());
    const files = (await drafts.load())!;
    await drafts.flush();
    const [file, text] = Object.entries(released.onTrack)[0]!;
    const opened = openDraft(lab, locale, { files, starter: drafts.starter() });
    expect(opened[file]).toBe(isFinished ? text : `${text}// unsent\n`);
    expect(drafts.status()).toEqual({ state: "server" });
    expect(server.draft?.files).toEqual(files);
  });

  it("keeps the stages that passed", async () => {
    const { progress } = await openBrowser(profile, id);
    const runs = labRuns({ progress, lab: id, labVersion: shown.version });
    const { done } = computeStatus({ stages: shown.groups }, (await runs.load()).evidence);
    const passed = isFinished ? released.stages : listHalfDoneStages(lab);
    expect(done.toSorted()).toEqual(passed.toSorted());
  });

  it("keeps hints open for the stages whose hints were opened, and for no others", async () => {
    const { storage } = await openBrowser(profile, id);
    const stored = hintCounts((await storage.get("items", itemPrefix.hints + id))?.text ?? "");
    const counts = carryOverHintCounts(stored, shown, shown.groups.length);
    const opened = shown.groups.filter((_, index) => counts[index]).map((stage) => stage.id);
    expect(opened).toEqual(released.stages.slice(0, 3));
    expect(counts.slice(0, 2)).toEqual([2, 1]);
  });
});
