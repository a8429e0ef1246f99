import { describe, expect, it } from "vitest";
import {
  type DraftEvent,
  draftReducer,
  type DraftState,
  newDraft,
  shouldSend,
  statusOf,
} from "./draft-state";

const files = (text: string) => ({ "queue.ts": text });
const play = (state: DraftState, ...events: DraftEvent[]) => events.reduce(draftReducer, state);
const edited = (text: string): DraftEvent => ({ type: "edited", files: files(text), at: 5 });
const written = (edit: number): DraftEvent => ({ type: "device-written", edit, at: 10 });
const saved = (edit: number, revision = edit): DraftEvent => ({
  type: "server-saved",
  edit,
  revision,
  lineage: { me: revision },
  savedAt: 20,
});

describe("the save state", () => {
  it("goes from unsaved to the device to the server", () => {
    const state = play(newDraft(true, "me"), edited("a"));
    expect(statusOf(state).state).toBe("unsaved");
    expect(statusOf(play(state, written(1)))).toEqual({ state: "device", savedAt: 10 });
    expect(statusOf(play(state, written(1), saved(1)))).toEqual({ state: "server", savedAt: 20 });
  });

  it("never says saved of a text that was typed after what was saved", () => {
    const state = play(newDraft(true, "me"), edited("a"), edited("b"), written(1), saved(1));
    expect(statusOf(state).state).toBe("unsaved");
    expect(shouldSend(state)).toBe(true);
  });

  it("of a guest ends on the device, and nothing is sent", () => {
    const state = play(newDraft(false, "me"), edited("a"), written(1));
    expect(statusOf(state).state).toBe("device");
    expect(shouldSend(state)).toBe(false);
  });

  it("says that it failed, and why, only while the text is nowhere", () => {
    const state = play(newDraft(true, "me"), edited("a"), {
      type: "device-failed",
      problem: "full",
      writer: "fork",
    });
    expect(statusOf(state)).toMatchObject({ state: "failed", problem: "full" });
    expect(statusOf(play(state, saved(1)))).toEqual({ state: "server", savedAt: 20 });
  });

  it.each(["offline", "signed-out"] as const)(
    "says %s while the account has not got the text, and sends again",
    (link) => {
      const state = play(newDraft(true, "me"), edited("a"), written(1), { type: "link", link });
      expect(statusOf(state)).toMatchObject({ state: "device", link });
      expect(shouldSend(state)).toBe(true);
      expect(statusOf(play(state, saved(1))).link).toBeUndefined();
    },
  );

  it("does not send again what was refused, but does send the next edit", () => {
    const reason = { en: "too large", zh: "太大" };
    const state = play(newDraft(true, "me"), edited("a"), written(1), {
      type: "server-refused",
      edit: 1,
      reason,
    });
    expect(shouldSend(state)).toBe(false);
    expect(statusOf(state)).toMatchObject({ state: "device", link: "refused", reason });
    expect(shouldSend(play(state, edited("b")))).toBe(true);
  });
});

describe("the account's text", () => {
  const theirs = (revision: number, text = "theirs", own = false): DraftEvent => ({
    type: "server-text",
    at: 40,
    text: {
      files: files(text),
      revision,
      savedAt: 30,
      writer: own ? "me" : "other",
      lineage: own || revision < 5 ? { me: revision } : { me: 5, other: revision },
      browser: "Firefox · Windows",
    },
  });
  const clean = play(newDraft(true, "me"), edited("a"), written(1), saved(1, 5));

  it("is taken where nothing is pending", () => {
    const state = play(clean, theirs(7));
    expect(state).toMatchObject({ files: files("theirs"), base: 7 });
    expect(statusOf(state).state).toBe("server");
  });

  it("of another device is asked about where something is, with what tells the two apart", () => {
    const asking = play(clean, edited("mine"), theirs(7), edited("mine, longer"));
    expect(statusOf(asking).conflict).toEqual({
      here: files("mine, longer"),
      hereSavedAt: 5,
      there: files("theirs"),
      thereSavedAt: 30,
      thereBrowser: "Firefox · Windows",
    });
    expect(shouldSend(asking)).toBe(false);
    const chosen = play(asking, { type: "chosen", files: files("mine, longer"), at: 50 });
    expect(chosen).toMatchObject({ base: 7, over: true });
    expect([statusOf(chosen).conflict, shouldSend(chosen)]).toEqual([undefined, true]);
  });

  it("that this browser sent itself is gone on from, without a question", () => {
    const state = play(clean, edited("a b"), theirs(6, "a", true));
    expect(state).toMatchObject({ files: files("a b"), base: 6, over: true });
    expect([statusOf(state).conflict, shouldSend(state)]).toEqual([undefined, true]);
  });

  it("that was written on top of a restored backup is asked about, although its revision is higher", () => {
    const text = {
      files: files("b"),
      revision: 9,
      savedAt: 30,
      writer: "other",
      browser: "",
      lineage: { me: 3, other: 9 },
    };
    const event = { type: "server-text", text, at: 40 } as const;
    expect(statusOf(play(clean, event, event)).conflict).toMatchObject({
      here: files("a"),
      there: files("b"),
    });
  });

  it("is compared by revision with a record from before 1.1", () => {
    const record = { lab: "queue", files: files("a"), base: 5, savedAt: 1, synced: true };
    const opened = play(newDraft(true, "me"), { type: "device-text", record });
    expect(statusOf(opened).state).toBe("device");
    expect(play(opened, theirs(6)).files).toEqual(files("theirs"));
    expect(statusOf(play(opened, theirs(5), theirs(5))).conflict?.here).toEqual(files("a"));
  });

  it("that equals this one is no conflict", () => {
    const state = play(clean, edited("b"), theirs(7, "b"));
    expect(statusOf(state)).toEqual({ state: "server", savedAt: 30 });
    expect(state.base).toBe(7);
  });

  it("that is older than what was acknowledged, as after a backup was restored, gives way to this one", () => {
    const state = play(clean, theirs(3, "older"), theirs(3, "older"));
    expect(state).toMatchObject({ files: files("a"), base: 3, over: true });
    expect(shouldSend(state)).toBe(true);
  });
});

describe("a text of another tab", () => {
  const arrived = (text: string, onServer = false): DraftEvent => ({
    type: "device-text",
    record: { lab: "queue", files: files(text), base: 5, savedAt: 30, synced: onServer },
  });

  it("is no edit of this one: one after the other they are shown, and nothing is asked", () => {
    const state = play(
      newDraft(true, "me"),
      edited("a"),
      written(1),
      saved(1),
      arrived("ab"),
      arrived("abc"),
      arrived("abc", true),
    );
    expect(state).toMatchObject({ files: files("abc"), base: 5 });
    expect(statusOf(state)).toEqual({ state: "server", savedAt: 30 });
  });

  it("does not replace what was typed here and is on its way to the same place", () => {
    const state = play(newDraft(true, "me"), edited("mine"), arrived("theirs"));
    expect(state.files).toEqual(files("mine"));
    expect(statusOf(state).conflict).toBeUndefined();
  });

  it("replaces an evicted text only if it is a later edit, and nothing was typed here since", () => {
    const gone: DraftEvent = { type: "device-text", record: undefined };
    const evicted = play(newDraft(true, "me"), edited("a"), written(1), gone);
    expect(play(evicted, arrived("ab")).files).toEqual(files("ab"));
    expect(play(evicted, arrived("the account's", true)).files).toEqual(files("a"));
    expect(play({ ...evicted, editedAt: 40 }, arrived("older")).files).toEqual(files("a"));
    expect(play(evicted, edited("ac"), arrived("ab")).files).toEqual(files("ac"));
  });
});
