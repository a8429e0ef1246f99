import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { walkRuns } from "@/tests/helpers/walk-seeds";
import { AccountDouble } from "./client/testing";
import { getDraft, keepDraft, listDrafts, listKept, saveDraft } from "./drafts";
import { submit } from "./submissions";
import { lab, person } from "./testing";

const files = (text: string) => ({ "queue.ts": text });

onEachDatabase("drafts", (databases) => {
  it("follow the account from device to device by their revision", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    expect(await getDraft(db, viewer, "queue")).toBeNull();
    expect(
      await saveDraft(db, viewer, { lab: "queue", files: files("a"), base: 0, device: "one" }),
    ).toMatchObject({ result: "saved", revision: 1 });
    expect(
      await saveDraft(db, viewer, { lab: "queue", files: files("b"), base: 1, device: "two" }),
    ).toMatchObject({ result: "saved", revision: 2 });
    expect(await getDraft(db, viewer, "queue")).toMatchObject({
      revision: 2,
      files: files("b"),
      device: "two",
    });
    expect((await listKept(db, viewer, "queue")).map((kept) => kept.files)).toEqual([files("a")]);
  });

  it("of devices that save at the same moment: one wins, the others learn of it, and no text is lost", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    await saveDraft(db, viewer, { lab: "queue", files: files("base"), base: 0, device: "one" });
    const texts = ["b", "c", "d", "e"];
    // Connections that are open already: else the first save is over before the others begin.
    await Promise.all(texts.map(() => db.user.count()));
    const results = await Promise.all(
      texts.map((text) =>
        saveDraft(db, viewer, { lab: "queue", files: files(text), base: 1, device: text }),
      ),
    );
    expect(results.map((result) => result.result).sort()).toEqual([
      "conflict",
      "conflict",
      "conflict",
      "saved",
    ]);
    const current = await getDraft(db, viewer, "queue");
    expect(current?.revision).toBe(2);
    for (const result of results)
      if (result.result === "conflict") expect(result.current).toEqual(current);
    const everything = [
      current?.files["queue.ts"],
      ...(await listKept(db, viewer, "queue")).map((kept) => kept.files["queue.ts"]),
    ];
    expect(everything.sort()).toEqual(["b", "base", "c", "d", "e"]);
  });

  it("of two tabs of one device that save at the same moment: one wins there too", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    await saveDraft(db, viewer, { lab: "queue", files: files("base"), base: 0, device: "one" });
    // Makes a copy: the saves below need none, and nothing but the revision holds them apart.
    await saveDraft(db, viewer, { lab: "queue", files: files("typed on"), base: 1, device: "one" });
    const texts = ["b", "c", "d", "e"];
    await Promise.all(texts.map(() => db.user.count()));
    const results = await Promise.all(
      texts.map((text) =>
        saveDraft(db, viewer, { lab: "queue", files: files(text), base: 2, device: "one" }),
      ),
    );
    expect(results.map((result) => result.result).sort()).toEqual([
      "conflict",
      "conflict",
      "conflict",
      "saved",
    ]);
    const everything = [
      (await getDraft(db, viewer, "queue"))?.files["queue.ts"],
      ...(await listKept(db, viewer, "queue")).map((kept) => kept.files["queue.ts"]),
    ];
    expect(everything.sort()).toEqual(["b", "base", "c", "d", "e"]);
  });

  it("that are saved first at the same moment are a conflict, not an error", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const results = await Promise.all(
      ["a", "b"].map((text) =>
        saveDraft(db, viewer, { lab: "queue", files: files(text), base: 0, device: text }),
      ),
    );
    expect(results.map((result) => result.result).sort()).toEqual(["conflict", "saved"]);
  });

  it("take the same text again as saved, whatever it builds on: an answer may be lost on its way", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const save = { lab: "queue", files: files("a"), base: 0, device: "one" };
    await saveDraft(db, viewer, save);
    expect(await saveDraft(db, viewer, save)).toMatchObject({ result: "saved", revision: 1 });
  });

  it("are copied before a reset, and every two minutes of typing", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const at = (minute: number) => new Date(Date.now() + minute * 60_000);
    const save = (text: string, base: number, minute: number, why?: "reset") =>
      saveDraft(
        db,
        viewer,
        { lab: "queue", files: files(text), base, device: "one", ...(why && { why }) },
        at(minute),
      );
    await save("1", 0, 0);
    await save("2", 1, 0.1);
    await save("3", 2, 0.2);
    await save("4", 3, 0.3, "reset");
    await save("5", 4, 3);
    expect(
      (await listKept(db, viewer, "queue")).map(({ files: kept, why }) => [kept["queue.ts"], why]),
    ).toEqual([
      ["4", "edit"],
      ["3", "reset"],
      ["1", "edit"],
    ]);
  });

  it("start anew when the revision they build on is gone", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const save = { lab: "queue", files: files("1"), base: 7, device: "one" };
    expect(await saveDraft(db, viewer, save)).toMatchObject({ result: "saved", revision: 1 });
    expect(await getDraft(db, viewer, "queue")).toMatchObject({ revision: 1, files: files("1") });
  });

  it("are one statement to save while somebody types, and no copy is written", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const save = (text: string, base: number) =>
      saveDraft(db, viewer, { lab: "queue", files: files(text), base, device: "one" });
    await save("1", 0);
    await save("2", 1);
    const transactions = vi.spyOn(db.$sql, "transaction");
    for (let n = 2; n < 8; n += 1)
      expect(await save(`${n + 1}`, n)).toMatchObject({ result: "saved", revision: n + 1 });
    expect(transactions).not.toHaveBeenCalled();
    transactions.mockRestore();
    expect((await listKept(db, viewer, "queue")).map((kept) => kept.files)).toEqual([files("1")]);
    expect(await getDraft(db, viewer, "queue")).toMatchObject({ revision: 8, files: files("8") });
  });

  it("do as their double in the browser's tests does", async () => {
    const db = await databases.fresh();
    const step = fc.record({
      text: fc.constantFrom("a", "b", "c", "d"),
      device: fc.constantFrom("one", "two"),
      behind: fc.constantFrom(0, 0, 0, 1),
      knows: fc.constantFrom("no lineage", "nothing", "everything", "everything"),
      minutes: fc.constantFrom(0, 1, 3),
      why: fc.constantFrom(undefined, undefined, "conflict" as const),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 12 }), async (steps) => {
        const viewer = await person(db);
        const double = new AccountDouble();
        let now = 1_000_000;
        for (const { text, device, behind, knows, minutes, why } of steps) {
          now += minutes * 60_000 + 1;
          const known = knows === "everything" ? double.draft?.lineage : {};
          const save = {
            lineage: knows === "no lineage" ? undefined : { ...known, [`${device}.page`]: now },
            files: files(text),
            device,
            base: Math.max(0, (double.draft?.revision ?? 0) - behind),
            ...(why && { why }),
          };
          const real = await saveDraft(db, viewer, { lab: "queue", ...save }, new Date(now));
          const twin = double.save(save, now);
          expect(
            real.result === "saved"
              ? { revision: real.revision, savedAt: real.savedAt }
              : { current: real.current },
          ).toMatchObject(
            "current" in twin
              ? { current: { revision: twin.current.revision, files: twin.current.files } }
              : { revision: twin.revision, savedAt: twin.savedAt },
          );
          expect((await getDraft(db, viewer, "queue"))?.lineage).toEqual(double.draft?.lineage);
        }
        const plain = (copies: Iterable<{ files: object; why: string; savedAt: number }>) =>
          [...copies].map((copy) => JSON.stringify([copy.files, copy.why, copy.savedAt])).sort();
        expect(plain(await listKept(db, viewer, "queue"))).toEqual(plain(double.copies.values()));
      }),
      walkRuns(25),
    );
  });

  it("keep their starter, and refuse a save that has the right revision but another lineage", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const save = (base: number, lineage: Record<string, number>, more = {}) =>
      saveDraft(
        db,
        viewer,
        { lab: "queue", files: files(`${base}`), device: "one", base, lineage, ...more },
        new Date(base + 1),
      );
    await save(0, {}, { starter: files("start") });
    await save(1, { one: 1 });
    expect((await save(2, { one: 1, lost: 2 })).result).toBe("conflict");
    await save(2, { one: 2 });
    // Restoring a submission names no lineage.
    await save(3, {}, { device: "old", lineage: undefined });
    expect(await getDraft(db, viewer, "queue")).toMatchObject({
      files: files("3"),
      starter: files("start"),
    });
    expect(await listDrafts(db, viewer)).toEqual([{ lab: "queue", lineage: { one: 3, old: 4 } }]);
  });

  it("tell which browser wrote what, and what was handed in stands among the copies", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    await saveDraft(db, viewer, {
      lab: "queue",
      files: files("a"),
      base: 0,
      device: "one",
      browser: "Firefox · Windows",
    });
    await saveDraft(db, viewer, {
      lab: "queue",
      files: files("b"),
      base: 1,
      device: "two",
      browser: "Safari · iPad",
    });
    await submit(db, viewer, lab, { files: files("handed in") });
    expect(await getDraft(db, viewer, "queue")).toMatchObject({ browser: "Safari · iPad" });
    expect((await listKept(db, viewer, "queue")).map(({ why, browser }) => [why, browser])).toEqual(
      [
        ["submitted", ""],
        ["edit", "Firefox · Windows"],
      ],
    );
  });

  it("refuse what is too large, and what no database can hold", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    await expect(
      saveDraft(db, viewer, {
        lab: "queue",
        files: files("x".repeat(200_001)),
        base: 0,
        device: "one",
      }),
    ).rejects.toMatchObject({ code: "too-large", message: expect.stringContaining("200 kB") });
    const many = Object.fromEntries(Array.from({ length: 33 }, (_, n) => [`${n}.ts`, ""]));
    await expect(
      saveDraft(db, viewer, { lab: "queue", files: many, base: 0, device: "one" }),
    ).rejects.toMatchObject({
      code: "too-large",
      message: "There are too many files: the limit is 32.",
    });
    await expect(
      saveDraft(db, viewer, { lab: "queue", files: files("\0"), base: 0, device: "one" }),
    ).rejects.toMatchObject({ code: "nul-character" });
    expect(
      await saveDraft(db, viewer, {
        lab: "queue",
        files: files("\u{1F9ED} \ud800 调和"),
        base: 0,
        device: "one",
      }),
    ).toMatchObject({ result: "saved" });
    expect((await getDraft(db, viewer, "queue"))?.files["queue.ts"]).toBe("\u{1F9ED} \ud800 调和");
  });

  it("are out of anybody else's reach", async () => {
    const db = await databases.fresh();
    const one = await person(db);
    const other = await person(db, "admin");
    await saveDraft(db, one, { lab: "queue", files: files("mine"), base: 0, device: "one" });
    await keepDraft(db, one, { lab: "queue", files: files("kept"), why: "reset", device: "one" });
    expect(await getDraft(db, other, "queue")).toBeNull();
    expect(await listKept(db, other, "queue")).toEqual([]);
  });
});
