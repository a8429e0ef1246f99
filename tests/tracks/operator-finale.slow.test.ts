import { readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { operatorOutline } from "@/cluster/finale/operator/outline";
import { operatorScript } from "@/cluster/finale/operator/script";
import type { Chapter } from "@/cluster/finale/protocol";
import { root } from "@/scripts/shared/built-labs";
import {
  decisionsOf,
  expectNoFault,
  onTrack,
  openFinale,
  play,
  stopsOf,
  textOf,
  type Work,
} from "@/tests/first-track/play-finale";

const files = ["operator.ts", "owned.ts", "members.ts", "status.ts"];
const read = (folder: string) =>
  Object.fromEntries(
    files.map((file) => [
      file,
      readFileSync(path.join(root, "labs/operator", folder, file), "utf8"),
    ]),
  );
const reference = read("solution");
const run = (work: Work, ...chapters: string[]) =>
  play(openFinale(work, operatorScript), ...chapters);
const answersOf = (chapters: Chapter[]) => chapters.slice(1).map(({ outcome }) => outcome?.answer);

/** The reference's files as the student's, with one change. */
function change(file: string, from: string, to: string): Work {
  expect(reference[file]).toContain(from);
  return { operator: { ...reference, [file]: reference[file]!.replace(from, to) } };
}

it("builds, scales, repairs and deletes the cluster with the references", async () => {
  const chapters = await run({}, "scale", "kill etcd.memberRemove", "disk db-1", "delete");
  expectNoFault(chapters);
  expect(answersOf(chapters)).toEqual(["etcd", "continues", "removes", "backup"]);
  expect(decisionsOf(chapters).filter(({ line }) => line !== undefined)).toEqual([]);
  const [applied, scaled, killed, repaired] = chapters.map((chapter) => textOf([chapter]));
  expect(applied).toMatch(
    /finalizer[^]*Created the pod `db-0`[^]*delay of 500 ms[^]*Promoted `db-2`/,
  );
  expect(chapters[0]!.stops.at(-1)!.transcript).toMatch(/db +3 +3 +True[^]*db-2 +1\/1 +Running/);
  expect(scaled).toMatch(/Registered `db-3`[^]*Promoted `db-4`[^]*5 members/);
  expect(killed).toMatch(/Removed `db-4`[^]*5 pods in `default`[^]*Deleted the pod `db-4`/);
  expect(chapters[2]!.stops[0]!.places["db-4"]).toMatchObject({
    note: { en: "not a member" },
    items: { length: 2 },
  });
  expect(repaired).toMatch(/Removed `db-1`[^]*Registered `db-1`[^]*Promoted `db-1`/);
  expect(stopsOf(chapters).at(-1)!.transcript).toContain("No resources found");
  // The deletion ends the run, so it is offered last.
  const offered = chapters.map(({ questions }) => Object.values(questions!).filter(Boolean).length);
  expect(offered).toEqual([3, 3, 3, 4, 0]);
});

it("runs the alternative operator on the student's informer and work queue, with the other victims", async () => {
  const work = {
    informer: onTrack.informer!,
    workqueue: onTrack.workqueue!,
    operator: read("alternative"),
  } as Work;
  const kills = ["kill etcd.memberAddAsLearner", "kill pods.delete", "kill claims.create"];
  const chapters = await run(work, "disk db-0", ...kills, "scale", "delete");
  expectNoFault(chapters);
  expect(answersOf(chapters)).toEqual([
    "removes",
    "continues",
    "continues",
    "continues",
    "etcd",
    "backup",
  ]);
  // Each file that makes a part count as the student's has decided something.
  const own = decisionsOf(chapters).filter(({ line }) => line !== undefined);
  const listed = operatorOutline.parts.flatMap((part) => Object.values(part.files).flat());
  expect(new Set(own.map(({ file }) => file))).toEqual(new Set(listed));
  const removal = own.find(({ text }) => text.en.startsWith("Removed `db-0`"))!;
  expect(work.operator![removal.file]!.split("\n")[removal.line! - 1]).toContain(
    "memberRemove(id)",
  );
});

describe("shows what a changed operator does", () => {
  it("when it removes other members", async () => {
    const chapters = await run(
      change("members.ts", "members.at(-1)", "members[0]"),
      "scale",
      "scale",
    );
    expectNoFault(chapters);
    expect(textOf([chapters[2]!])).toMatch(/Removed `db-0`[^]*Removed `db-1`/);
    const { places } = stopsOf(chapters).at(-1)!;
    expect([places["db-0"], places["db-2"]]).toMatchObject([
      { tone: "faded" },
      { note: { en: "leader" } },
    ]);
  });

  it("when it deletes a disk before its member has left", async () => {
    const removal = 'await api.etcd.memberRemove(last?.id ?? "");';
    const early = `await remove(api.claims, claims.get(last!.name)); ${removal}`;
    const chapters = await run(change("members.ts", removal, early), "scale", "scale");
    expect(answersOf(chapters)).toEqual(["etcd", "claims"]);
    expect(decisionsOf(chapters).find(({ violation }) => violation)?.text.en).toBe(
      "Deleted the claim `db-4`.",
    );
  });

  it("when it keeps state in a variable, which a kill erases", async () => {
    const cleanUp = "if (left !== undefined) {";
    const remembering = change(
      "members.ts",
      cleanUp,
      "if (left !== undefined && hasRemoved) {",
    ).operator!;
    const members = `let hasRemoved = false;\n${remembering["members.ts"]}`.replace(
      "const last =",
      "hasRemoved = members.length > size + 1; $&",
    );
    const chapters = await run(
      { operator: { ...remembering, "members.ts": members } },
      "scale",
      "kill etcd.memberRemove",
    );
    expect(chapters[2]!.problem).toEqual({ kind: "wrong", lab: "operator" });
    expect(stopsOf(chapters).at(-1)!.title.en).toBe("The cluster did not settle at 3 members");
  });

  it("when it takes no backup", async () => {
    const chapters = await run(change("operator.ts", "if (hasData)", "if (false)"), "delete");
    expect(answersOf(chapters)).toEqual(["nothing"]);
    expect(stopsOf(chapters).at(-1)!.title.en).toBe("The data was deleted without a backup");
  });
});

it("names the line that throws, and judges no prediction", async () => {
  const call = "await api.etcd.memberRemove(member.id);";
  const line = reference["members.ts"]!.split(call)[0]!.split("\n").length;
  const [applied, lost] = await run(
    change("members.ts", call, 'throw new TypeError("oops");'),
    "disk db-1",
  );
  expect(applied!.problem).toBeUndefined();
  expect(lost).toMatchObject({
    problem: {
      kind: "threw",
      at: { lab: "operator", file: "members.ts", line },
      message: "TypeError: oops",
    },
    outcome: undefined,
  });
});

it("explains why kubectl doesn't know the kind, if the API server runs a faulty informer", async () => {
  const silent = onTrack.informer!["process_deltas.ts"]!.replace(/void handler\.onAdd.*/, ";");
  const [applied] = await run({ informer: { "process_deltas.ts": silent } });
  expect(applied!.problem).toEqual({ kind: "wrong", lab: "informer" });
  expect(applied!.stops).toMatchObject([
    {
      title: { en: "The API server did not accept the EtcdCluster" },
      say: { en: expect.stringContaining("informer") },
      transcript: expect.stringContaining("no matches for kind"),
    },
  ]);
});
