import { expect, it } from "vitest";
import { passesOf } from "@/lib/contract/testing";
import { selectDoneWork, type TrackWork } from "./done-work";

const stages = ["one", "two", "three"].map((id) => ({ id, title: id }));
const results = [
  { stages: ["one", "two", "three"], text: "Everything" },
  { stages: ["one", "two"], text: "The basics" },
];
const work: TrackWork = {
  lessons: ["etcd", "raft"],
  labs: ["queue", "store"].map((id) => ({
    id,
    title: id,
    href: "",
    stages,
    asked: ["two", "three"],
    results,
  })),
  problems: ["drain", "flood"].map((id) => ({ kind: "mission", id, title: id, href: "" })),
};
const select = (...passed: string[]) =>
  selectDoneWork(work, { lessons: ["etcd", "helm"], evidence: passesOf({ stages: passed }) });

it("lists only the track's work that the reader has done", () => {
  expect(select("queue/one", "queue/three", "store/one", "dns/one", "cluster/flood")).toMatchObject(
    {
      lessons: ["etcd"],
      labs: [{ id: "queue", passed: [{ id: "three" }] }],
      problems: [{ id: "flood" }],
    },
  );
});

it.each([
  [["two", "three"], undefined],
  [["one", "two"], "The basics"],
  [["one", "two", "three"], "Everything"],
])("describes the stages %j as %s", (passed, description) => {
  expect(select(...passed.map((id) => `queue/${id}`)).labs[0]?.description).toBe(description);
});
