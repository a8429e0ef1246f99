import { afterAll, beforeEach, expect, it, vi } from "vitest";

const healthy = {
  free: 1e9,
  database: undefined as Error | undefined,
  grading: undefined as string | undefined,
  stall: undefined as string | undefined,
  isStuck: false,
  role: "all",
};
const site = { ...healthy };

vi.mock("@/lib/admin/processes", () => ({}));
vi.mock("@/lib/config", () => ({ environment: () => ({ ROLE: site.role }) }));
vi.mock("@/lib/config/version", () => ({ productVersion: () => "1.0.0" }));
vi.mock("@/lib/db/storage", () => ({ freeBytes: () => site.free, minFreeBytes: 50e6 }));
vi.mock("@/lib/db", () => ({
  checkThisDatabase: () => (site.database ? Promise.reject(site.database) : Promise.resolve()),
}));
vi.mock("./startup", () => ({
  startServer: () =>
    Promise.resolve({
      grading: {
        stall: { problem: () => site.stall, isStuck: () => site.isStuck },
        watch: { verified: () => Promise.resolve(site.grading) },
      },
    }),
}));

const logged = vi.spyOn(console, "error").mockImplementation(() => undefined);
afterAll(() => logged.mockRestore());
// The module remembers its last answer.
beforeEach(() => void vi.resetModules());

it.each([
  ["all is well", {}, 200, undefined],
  ["no grade can be made", { grading: "/srv/child.mjs is missing" }, 503, "grading-broken"],
  ["a grader has stalled", { role: "grader", stall: "waits" }, 503, "grading-broken"],
  ["a web process's grader is stuck", { stall: "waits", isStuck: true }, 503, "grading-broken"],
  ["the database is broken", { database: new Error("/srv/db is gone") }, 503, "database-broken"],
  ["the disk is full", { free: 1e6 }, 503, "disk-full"],
])("when %s, readiness says so and the process counts as alive", async (_, state, status, code) => {
  Object.assign(site, healthy, state);
  const { liveness, readiness } = await import("./health");
  const answer = await readiness();
  const text = await answer.text();
  expect([answer.status, (JSON.parse(text) as { code?: string }).code]).toEqual([status, code]);
  expect(text).not.toContain("/srv");
  expect((await liveness()).status).toBe(200);
});

it("a process that only grades fails its liveness check when it is stuck", async () => {
  Object.assign(site, healthy, { role: "grader", stall: "waits", isStuck: true });
  const { liveness } = await import("./health");
  expect((await liveness()).status).toBe(503);
});
