import { expect, it } from "vitest";
import type { Track } from "@/lib/contract/track";
import { nextStep } from "./next-mission";

const missions = (
  [
    ["a", "hard", 5],
    ["b", "easy", 10],
    ["c", "medium", 5],
    ["d", "easy", 5],
  ] as const
).map(([id, difficulty, minutes]) => ({ id, title: id, difficulty, minutes }));
const track = {
  id: "ops",
  steps: [
    { kind: "mission", id: "c" },
    { kind: "lesson", id: "etcd" },
    { kind: "mission", id: "d" },
  ],
} as unknown as Track;

it.each([
  ["the easiest mission", undefined, undefined, [], "mission d"],
  ["the easiest one that isn't done", undefined, undefined, ["d"], "mission b"],
  ["the track's first mission", track, undefined, [], "mission c"],
  ["the next one that isn't done", undefined, "a", ["b"], "mission c"],
  ["an earlier one after the last", undefined, "d", ["a"], "mission b"],
  ["the track's next step", track, "c", [], "lesson etcd"],
  ["the track's page at its end", track, "d", [], "track ops"],
  ["the next mission if the track lacks this one", track, "a", [], "mission b"],
  ["nothing when all are done", undefined, "a", ["b", "c", "d"], undefined],
])("offers %s", (_name, chosen, after, done, expected) => {
  const progress = { stages: done.map((id) => `cluster/${id}`), verified: [] };
  const next = nextStep({ locale: "en", missions, track: chosen, progress }, after);
  expect(next && `${next.kind} ${next.id}`).toBe(expected);
});
