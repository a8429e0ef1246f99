import { beforeEach, expect, it, vi } from "vitest";
import { processState } from "@/lib/config/process-state";
import { GraderHealth } from "./grading/grader-health";
import { checkGradeKey } from "./grade-key";
import { startServer } from "./startup";

const { startGrading, tryGrading, signOff, checkCanJoinSite, migrateDatabase } = vi.hoisted(() => ({
  startGrading: vi.fn(),
  tryGrading: vi.fn(),
  signOff: vi.fn(),
  checkCanJoinSite: vi.fn(async () => {}),
  migrateDatabase: vi.fn(async () => ({ applied: [], isBehind: true })),
}));
const close = vi.fn();

vi.mock("@/lib/admin/backup-schedule", () => ({ scheduleBackups: vi.fn() }));
vi.mock("@/lib/admin/foreign-backups", () => ({ nameForeignBackups: () => [] }));
vi.mock("@/lib/admin/metrics", () => ({}));
vi.mock("@/lib/admin/processes", () => ({ joinSite: vi.fn(), checkCanJoinSite }));
vi.mock("@/lib/auth/admin-token", () => ({ ensureAdminToken: async () => null }));
vi.mock("@/lib/config", () => ({
  environment: () => ({ database: { provider: "sqlite", url: "file:/no/site.db" }, ROLE: "all" }),
  secrets: () => ({}),
}));
vi.mock("@/lib/db", () => ({
  migrateDatabase,
  database: vi.fn(),
  openDatabase: () => ({ $disconnect() {} }),
}));
vi.mock("./grade-key", () => ({ checkGradeKey: vi.fn() }));
vi.mock("./grading/grading", () => ({ startGrading, tryGrading }));
vi.mock("./heartbeat", () => ({ startHeartbeat: () => signOff }));
vi.mock("./reference-policy", () => ({ policyWarnings: () => [] }));

const working = new GraderHealth(async () => undefined);
const broken = new GraderHealth(async () => "child.mjs is missing");

beforeEach(() => {
  vi.clearAllMocks();
  vi.stubEnv("NODE_ENV", "production");
  processState.server = undefined;
});

it("a site with the wrong key for its grades signs no new one", async () => {
  vi.mocked(checkGradeKey).mockRejectedValueOnce(new Error("another key"));
  await expect(startServer()).rejects.toThrow("another key");
  expect(startGrading).not.toHaveBeenCalled();
});

it("an update that cannot grade leaves the queue and the site, and says why", async () => {
  vi.stubEnv("RECONCILE_SUCCESSOR", "1");
  startGrading.mockResolvedValue({ watch: broken, close });
  await expect(startServer()).rejects.toThrow("child.mjs is missing");
  expect(close).toHaveBeenCalledOnce();
  expect(signOff).toHaveBeenCalledOnce();
});

it.each([
  ["cannot grade", () => tryGrading.mockResolvedValueOnce("the cause")],
  ["has other secrets", () => checkCanJoinSite.mockRejectedValueOnce(new Error("the cause"))],
  [
    "has another key for grades",
    () => vi.mocked(checkGradeKey).mockRejectedValueOnce(new Error("the cause")),
  ],
])("an update that %s does not migrate the database", async (_title, breakIt) => {
  vi.stubEnv("RECONCILE_SUCCESSOR", "1");
  breakIt();
  await expect(startServer()).rejects.toThrow("the cause");
  expect(migrateDatabase.mock.calls).toMatchObject([[{ upgrade: "never" }]]);
});

it.each([
  ["an update that can grade", "1", working],
  ["an update of a process without graders", "1", undefined],
  ["an ordinary start that cannot grade", "", broken],
])("%s keeps running", async (_title, successor, watch) => {
  vi.stubEnv("RECONCILE_SUCCESSOR", successor);
  startGrading.mockResolvedValue({ watch, close });
  await startServer();
  expect(close).not.toHaveBeenCalled();
});
