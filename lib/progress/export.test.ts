import { text as readAll } from "node:stream/consumers";
import { expect, it } from "vitest";
import { schemaSource } from "@/lib/db/schema-source";
import { root } from "@/scripts/launcher/root.mjs";
import { onEachDatabase } from "@/tests/helpers/databases";
import { keepDraft, saveDraft } from "./drafts";
import { exportAccount } from "./export";
import { mergeProgress, mergeSchema } from "./merge";
import { submit } from "./submissions";
import { lab, person } from "./testing";

/** The fields of a model that lead to rows of another table, apart from those that it refers to itself. */
function listRelations(model: string): string[] {
  const schema = schemaSource(root, "sqlite");
  const bodies = new Map(
    [...schema.matchAll(/^model (\w+) \{([^]*?)^\}/gm)].map(([, name, body]) => [name, body]),
  );
  return [...(bodies.get(model) ?? "").matchAll(/^ +(\w+) +(\w+)(.*)/gm)]
    .filter(([, , type, rest = ""]) => bodies.has(type) && !rest.includes("references:"))
    .map(([, field = ""]) => field);
}

onEachDatabase("the export of an account", (databases) => {
  it("has every table that refers to a user or a roster entry, unless there is a reason", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const members = { create: { userId: viewer.id, name: "Ada" } };
    await db.class.create({ data: { name: "A", code: "A", timeZone: "UTC", members } });

    const user = JSON.parse(await readAll(exportAccount(db, viewer))) as { memberships: [object] };
    const listMissing = (model: string, row: object): string[] =>
      listRelations(model).filter((field) => !(field in row));

    const advice = "Add the new table to exportAccount.";
    expect(listMissing("User", user), advice).toEqual([
      "resets", // These are secret.
      "transcript", // It is a cache of the grades.
      "adjustmentsUndone", // Other staff may have written them.
    ]);
    expect(listMissing("ClassMember", user.memberships[0]), advice).toEqual([
      "enrollments", // The LMS has these records.
      "draws", // This table and the next are in `missionSeeds`.
      "sittings",
      "keptWork", // Only an entry without an account has any.
    ]);
  });

  it("holds all that is stored about it and nothing of anybody else, in pieces", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const other = await person(db);
    for (let n = 0; n < 41; n += 1) {
      await keepDraft(db, viewer, {
        lab: "queue",
        files: { "queue.ts": `copy ${n}` },
        why: "reset",
        device: "d",
      });
    }
    for (let n = 0; n < 7; n += 1)
      await submit(db, viewer, lab, { files: { "queue.ts": `// mine ${n}` } });
    await saveDraft(db, viewer, {
      lab: "queue",
      files: { "queue.ts": "draft" },
      base: 0,
      device: "d",
    });
    await mergeProgress(
      db,
      viewer,
      mergeSchema.parse({
        device: "d",
        lessons: [{ lesson: "workqueue", readAt: 5 }],
        stages: [{ lab: "queue", stage: "later", doneAt: 6 }],
        reviews: [{ item: "workqueue/forget", answers: [{ at: 7, result: "right" }] }],
      }),
    );
    await submit(db, other, lab, { files: { "queue.ts": "// not mine" } });

    const pieces: string[] = [];
    for await (const piece of exportAccount(db, viewer)) pieces.push(piece);
    expect(pieces.length).toBeGreaterThan(48);
    const text = pieces.join("");
    const exported = JSON.parse(text) as Record<string, { readonly files: string }[]>;
    expect(exported).toMatchObject({
      format: "reconcile-export-1",
      id: viewer.id,
      drafts: [{ lab: "queue" }],
      lessons: [{ lesson: "workqueue" }],
      stages: [{ lab: "queue", stage: "later" }],
      reviews: [{ item: "workqueue/forget", result: "right" }],
    });
    expect(new Set(exported["revisions"]?.map(({ files }) => files)).size).toBe(41);
    expect(new Set(exported["submissions"]?.map(({ files }) => files)).size).toBe(7);
    for (const secret of ["// not mine", "passwordHash", "sessionVersion", "leaseOwner"])
      expect(text).not.toContain(secret);
  });
});
