import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { bufferPrefix } from "./items/recover";
import { inMemory } from "./storage";
import { unloadBuffer } from "./unload-buffer";

beforeEach(() => void vi.stubGlobal("localStorage", memoryStorage()));
afterEach(() => void vi.unstubAllGlobals());

/** Opens a page in a browser that has a guest's work, and gives this answer if the page asks. */
async function visit(session: string, answer: boolean | undefined) {
  vi.stubGlobal("document", { cookie: `reader=${session}` });
  vi.resetModules();
  const { ownsGuestWork } = await import("./guest-consent");
  const { openGuestQuestion, watchGuestQuestion } = await import("./guest-question");
  const guest = inMemory();
  await guest.update("lessons", "raft", () => ({ lesson: "raft", readAt: 1, synced: false }));

  let wasAsked = false;
  watchGuestQuestion(() => {
    wasAsked = true;
    openGuestQuestion()?.answer(answer);
  });
  const isOwn = await ownsGuestWork(guest);
  return { isOwn, wasAsked };
}

it.each([true, false])("keeps the answer %s for its own session, and no other", async (isOwn) => {
  expect(await visit("first.ada", isOwn)).toEqual({ isOwn, wasAsked: true });
  expect(await visit("first.ada", !isOwn)).toEqual({ isOwn, wasAsked: false });
  expect(await visit("second.ada", !isOwn)).toEqual({ isOwn: !isOwn, wasAsked: true });
});

it("leaves the work with the guest if the question is closed, and asks on the next page", async () => {
  expect(await visit("first.ada", undefined)).toEqual({ isOwn: false, wasAsked: true });
  expect(await visit("first.ada", true)).toEqual({ isOwn: true, wasAsked: true });
});

it("asks also if the cookie says, as in 2.0, that the account is new", async () => {
  expect(await visit("first.ada.new", false)).toEqual({ isOwn: false, wasAsked: true });
});

it("finds the code of a guest who left the lab before their edit was stored", async () => {
  const { findGuestWork } = await import("./guest-consent");
  unloadBuffer(null, "workqueue").keep({ files: { "queue.ts": "// Bob's code" }, at: 1 });

  expect(await findGuestWork()).toMatchObject({ labs: 1 });
});

it("finds a guest's last edit outside a lab too", async () => {
  const { findGuestWork } = await import("./guest-consent");
  const items = [{ key: "exercise:quorum", text: "// Bob's answer", savedAt: 1 }];
  localStorage.setItem(`${bufferPrefix(null)}page`, JSON.stringify(items));

  expect(await findGuestWork()).toMatchObject({ hasMore: true });
});
