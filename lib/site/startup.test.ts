import { beforeEach, expect, it, vi } from "vitest";
import { processState } from "@/lib/config/process-state";
import type { Migrated } from "@/lib/db";
import { startServer } from "./startup";

const { migrateDatabase, tellHost, backups, site } = vi.hoisted(() => ({
  backups: { removeCopy: vi.fn(), replaceCopyWithBackup: vi.fn() },
  site: { isSuccessor: false, backupSchedule: "" },
  migrateDatabase: vi.fn<() => Promise<Migrated>>(),
  tellHost: vi.fn<(message: string) => void>(),
}));

vi.mock("@/lib/admin/backup-schedule", () => ({}));
vi.mock("@/lib/admin/backups", () => backups);
vi.mock("@/lib/admin/metrics", () => ({}));
vi.mock("@/lib/admin/processes", () => ({}));
vi.mock("@/lib/auth/admin-token", () => ({}));
vi.mock("@/lib/config", () => ({
  environment: () => ({
    database: { provider: "sqlite", url: "file:/no/site.db" },
    ROLE: "all",
    ...site,
  }),
}));
vi.mock("@/lib/db", () => ({
  migrateDatabase,
  database: () => {
    throw new Error("far enough");
  },
}));
vi.mock("@/lib/server/process", () => ({ tellHost, isSuccessor: () => site.isSuccessor }));
vi.mock("./grading/grading", () => ({}));
vi.mock("./heartbeat", () => ({}));
vi.mock("./reference-policy", () => ({}));

beforeEach(() => {
  vi.resetAllMocks();
  Object.assign(site, { isSuccessor: false, backupSchedule: "" });
  // A process starts only once.
  processState.server = undefined;
});

async function adviceAfter(migrated: Migrated): Promise<string> {
  migrateDatabase.mockResolvedValue(migrated);
  await expect(startServer()).rejects.toThrow("far enough");
  return tellHost.mock.calls.join(" ").replace(/\s+/g, " ");
}

it.for([
  { isSuccessor: true, backupSchedule: "0 3 * * *", step: "removeCopy" },
  { isSuccessor: true, backupSchedule: "", step: "replaceCopyWithBackup" },
  { isSuccessor: false, backupSchedule: "0 3 * * *", step: "replaceCopyWithBackup" },
  { isSuccessor: false, backupSchedule: "", step: "replaceCopyWithBackup" },
] as const)(
  "leaves no copy of the database after a migration: %o",
  async ({ step, ...settings }) => {
    Object.assign(site, settings);
    expect(await adviceAfter({ applied: ["1_a"], backup: "/data/before.db" })).toContain("restore");
    expect(backups[step].mock.calls.flat()).toContain("/data/before.db");
  },
);

it("says how to go back with the copy if that cannot become a backup", async () => {
  backups.replaceCopyWithBackup.mockRejectedValue(new Error("The disk is full."));
  vi.spyOn(console, "error").mockImplementationOnce(() => undefined);
  expect(await adviceAfter({ applied: ["1_a", "2_b"], backup: "/data/before.db" })).toBe(
    "The database has been migrated (1_a, 2_b). To go back: stop the server, copy /data/before.db over the database, and go back to the earlier version (docs/operations.md#rolling-back).",
  );
});

it("says where the log of a replaced database is kept", async () => {
  expect(await adviceAfter({ applied: [], logAside: "/data/old-log" })).toMatch(
    /was replaced by another file.* kept in \/data\/old-log;/,
  );
});

it("gives no advice when there is no copy to go back to", async () => {
  expect(await adviceAfter({ applied: ["1_a"] })).toBe("");
});

it("leaves a SQLite database that another site is using as it is", async () => {
  await adviceAfter({ applied: [] });
  expect(migrateDatabase).toHaveBeenLastCalledWith(
    expect.objectContaining({ upgrade: "unless-in-use" }),
  );
});
