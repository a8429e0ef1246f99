import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { sharedComputerCookie } from "@/lib/config/shared-computer";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { inMemory } from "./storage";

beforeEach(() => void vi.stubGlobal("localStorage", memoryStorage()));
afterEach(() => void vi.unstubAllGlobals());

/** Opens a page in a browser that has a guest's work, and gives this answer if the page asks. */
async function visit(session: string, answer: boolean | undefined, otherCookies = "") {
  vi.stubGlobal("document", { cookie: `reader=${session}${otherCookies}` });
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

const onSharedComputer = `; ${sharedComputerCookie}=1`;

it("gives the work to a browser's first account without asking, if that is new", async () => {
  const unasked = { isOwn: true, wasAsked: false };
  expect(await visit("first.ada.new", false)).toEqual(unasked);
  expect(await visit("first.ada.new", false, onSharedComputer)).toEqual(unasked);
});

it.each([true, false])("takes a new account's answer %s on a shared computer", async (isOwn) => {
  expect(await visit("first.ada.new", isOwn, onSharedComputer)).toEqual({ isOwn, wasAsked: true });
  expect(await visit("first.ada.new", !isOwn)).toEqual({ isOwn, wasAsked: false });
});

it.each(["first.bob", "first.bob.new"])("asks a new account after the session %s", async (last) => {
  await visit(last, false);
  expect(await visit("second.ada.new", undefined)).toEqual({ isOwn: false, wasAsked: true });
  expect(await visit("second.ada.new", true)).toEqual({ isOwn: true, wasAsked: true });
});
