import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { attempt } from "@/lib/classes/testing";
import { ensureSecrets } from "@/lib/config/secrets";
import { gradeKey, person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { checkGradeKey } from "./grade-key";

const otherKey = "k".repeat(32);

onEachDatabase("the key of a starting site", (databases) => {
  /** A site with one grade, which is signed with its generated key. */
  async function setUp() {
    const db = await databases.fresh();
    const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-grade-key-"));
    onTestFinished(() => rmSync(dataDir, { recursive: true, force: true }));
    const generated = { session: otherKey, grade: gradeKey };
    writeFileSync(path.join(dataDir, "secrets.json"), JSON.stringify(generated));
    await attempt({ db, viewer: await person(db) }, "2020-01-01");
    return { db, dataDir };
  }

  it("may be any key until there is a grade", async () => {
    expect(await checkGradeKey(await databases.fresh(), otherKey, "none")).toBeUndefined();
  });

  it("must be the generated key, if that has signed the grades", async () => {
    const { db, dataDir } = await setUp();
    expect(await checkGradeKey(db, gradeKey, dataDir)).toBeUndefined();
    await expect(checkGradeKey(db, otherKey, dataDir)).rejects.toThrow(/Remove GRADE_SECRET/);
  });

  it("gets a warning if the key that signed the grades is gone", async () => {
    const { db, dataDir } = await setUp();
    rmSync(path.join(dataDir, "secrets.json"));
    expect(await checkGradeKey(db, otherKey, dataDir)).toMatch(/do not count.*backup/s);
    expect(await checkGradeKey(db, ensureSecrets(dataDir).grade, dataDir)).toMatch(/do not count/);
  });
});
