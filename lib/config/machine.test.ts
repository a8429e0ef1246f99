import { expect, it, vi } from "vitest";
import { readEnvironment } from "./environment";
import { settingsInForce } from "./in-force";
import { processCounts, replayProcesses, thisMachine } from "./machine";

it.each([
  [2, 8_000, Infinity, { web: 1, graders: 2 }],
  [16, 64_000, Infinity, { web: 4, graders: 16 }],
  [16, 2_048, 256, { web: 1, graders: 3 }],
  [32, 64_000, 256, { web: 1, graders: 14 }],
  [1, 256, 32, { web: 1, graders: 1 }],
])("fits the processes to %i cores, %i MB and %d threads", (cores, megabytes, threads, counts) => {
  expect(processCounts({ ROLE: "all" }, { cores, megabytes, threads })).toEqual(counts);
});

it.each([
  [8_000, 2],
  [2_048, 1],
  [1_024, 0],
  [256, 0],
])("adds only the processes for replays that fit into %i MB", (megabytes, count) => {
  expect(replayProcesses({ ROLE: "all" }, { cores: 2, megabytes, threads: Infinity })).toBe(count);
});

it("reads a container's limits", () => {
  const files: Record<string, string> = {
    "cpu.max": "50000 100000",
    "memory.max": "268435456",
    "pids.max": "max",
  };
  expect(thisMachine((file) => files[file] ?? "")).toEqual({
    cores: 1,
    megabytes: 256,
    threads: Infinity,
  });
});

it("keeps to the limit of its own cgroup, which a service can have outside a container", () => {
  const own = vi.spyOn(process, "constrainedMemory").mockReturnValue(300 * 2 ** 20);
  const { megabytes } = thisMachine(() => "");
  own.mockRestore();
  expect(megabytes).toBe(300);
});

it("shows the settings in force without any secret", () => {
  const secret = "hunter2".repeat(5);
  const source = {
    DATABASE_URL: `postgresql://me:${secret}@db/site?password=${secret}`,
    SMTP_URL: `smtps://me:${secret}@mail.example.org`,
    MAIL_FROM: "learn@example.org",
    NEXTAUTH_URL: "https://learn.example.org",
    NEXTAUTH_SECRET: secret,
    METRICS_TOKEN: secret,
  };
  const shown = settingsInForce(readEnvironment(source), source);
  expect(JSON.stringify(shown)).not.toContain("hunter2");
  expect(shown).toContainEqual({
    name: "DATABASE_URL",
    value: "postgresql://••••••@db/site",
    set: true,
  });
  expect(shown).toContainEqual({ name: "BACKUP_KEEP", value: "7", set: false });
});
