import { afterEach, expect, test, vi } from "vitest";
import { readerKey, trackKey } from "@/lib/progress/client/reader";
import { headScript } from "./first-paint";

afterEach(() => vi.unstubAllGlobals());

const listeners = new Map<string, () => void>();

function marks(cookie: string, kept: object | null | "refused", storedAs = readerKey) {
  const dataset: Record<string, string> = {};
  vi.stubGlobal("document", { cookie, documentElement: { dataset } });
  vi.stubGlobal("addEventListener", (type: string, listener: () => void) =>
    listeners.set(type, listener),
  );
  vi.stubGlobal("matchMedia", () => ({ matches: false }));
  vi.stubGlobal("localStorage", {
    getItem(key: string) {
      if (kept === "refused") throw new Error("refused");
      return key === storedAs ? JSON.stringify(kept) : null;
    },
  });
  new Function(headScript)();
  expect(dataset.theme).toBe("light");
  return dataset;
}

const account = (...args: Parameters<typeof marks>) => marks(...args).account;
const isReturning = (...args: Parameters<typeof marks>) => "returning" in marks(...args);

const ada = { session: "one", viewer: { id: "1", name: "Ada" } };

test("the page shows the account that this browser knows, and a guest's header otherwise", () => {
  expect(account("theme=light; reader=one", ada)).toBe("Ada");
  expect(account("theme=light", ada)).toBeUndefined();
  expect(account("reader=one", { session: "one", viewer: null })).toBeUndefined();
});

test("an account whose name is not known yet is shown without one", () => {
  expect(account("reader=two", ada)).toBe("");
  expect(account("reader=two", null)).toBe("");
  expect(account("reader=two", "refused")).toBe("");
});

const guest = { session: "", viewer: null, lessons: [], evidence: {}, lab: "" };

test("a learner who has done something is returning, and a new account is not", () => {
  expect(isReturning("reader=two", null)).toBe(false);
  expect(isReturning("reader=one", { ...guest, ...ada })).toBe(false);
  expect(isReturning("reader=one", { ...ada, lessons: ["etcd"] })).toBe(true);
  expect(isReturning("", { ...guest, lessons: ["etcd"] })).toBe(true);
  expect(isReturning("", guest)).toBe(false);
  expect(isReturning("", "refused")).toBe(false);
  expect(isReturning("", { ...ada, lessons: ["etcd"] })).toBe(false);
});

test("a static site reads the progress of its own folder, and no server's cookie", () => {
  vi.stubGlobal("reconcileStaticSite", { root: "../" });
  vi.stubGlobal("location", { href: "https://example.org/course/en/" });
  const begun = { ...guest, evidence: { etcd: [{ stage: "index" }] } };
  expect(isReturning("reader=one", begun, `/course/:${readerKey}`)).toBe(true);
  expect(isReturning("reader=one", begun)).toBe(false);
});

test("the page knows the track of its own reader, and nobody else's", () => {
  const reader = { ...ada, chosenTrack: { id: "node", startedAt: 1 } };
  expect(marks("reader=one", reader).track).toBe("node");
  expect([marks("reader=two", reader).track, marks("", reader).track]).toEqual(["", ""]);
});

test("the page knows the chosen track, also after another tab has changed it", () => {
  const dataset = marks("", null);
  vi.stubGlobal("localStorage", { getItem: (key: string) => (key === trackKey ? "node" : null) });
  listeners.get("storage")!();
  expect(dataset.track).toBe("node");
  expect(marks("", "refused").track).toBeUndefined();
});
