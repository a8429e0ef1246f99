// @isolated: it replaces the browser's storage.
import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { beforeEach, expect, it, vi } from "vitest";
import { createMissionPass, missionStages } from "@/lib/contract/mission";
import { filesToVerify } from "@/lib/contract/recording";
import { reviewAttempts } from "@/lib/contract/saved-attempt";
import { addAttempts } from "./attempts";
import { browserProgress } from "./progress";
import { savedAttempt } from "./testing";
import { verifyMissions } from "./unverified-missions";

vi.mock("./note-grade", () => ({ noteGrade() {} }));

const evidence = { [missionStages]: ["outage", "dns", "elsewhere"].map(createMissionPass) };
const completed = savedAttempt({ isFinished: true, sources: { "rbac/a.ts": "mine" } });

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
});

async function openPage() {
  const progress = { ...browserProgress("ada"), accountItems: undefined };
  await addAttempts(await progress.opened, [
    completed,
    savedAttempt({ key: "unfinished", playedAt: 99 }),
    savedAttempt({ mission: reviewAttempts("dns"), isFinished: true }),
  ]);

  /** Resolves to the submissions that the server got. */
  return async (status: number): Promise<unknown[]> => {
    const sent: unknown[] = [];
    await verifyMissions(progress, evidence, async (_url, init) => {
      if (typeof init?.body === "string") sent.push(JSON.parse(init.body));
      const submission = { id: "1", state: "graded", at: 1, report: { verdict: "failed" } };
      return Response.json({ submission }, { status });
    });
    return sent;
  };
}

it("sends each completed attempt once, whatever its verdict", async () => {
  const visit = await openPage();
  expect(await visit(200)).toEqual([
    { lab: "cluster-outage", files: filesToVerify(completed.recording, completed.sources) },
    expect.objectContaining({ lab: "cluster-dns" }),
  ]);
  expect(await visit(200)).toEqual([]);
});

it.each([
  [429, 1, 2],
  [503, 1, 2],
  [404, 2, 0],
])(
  "after a response of %i, has sent %i, and sends %i from the next page",
  async (status, now, next) => {
    const visit = await openPage();
    expect(await visit(status)).toHaveLength(now);
    expect(await visit(200)).toHaveLength(next);
  },
);
