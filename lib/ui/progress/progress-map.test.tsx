import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { passesOf } from "@/lib/contract/testing";
import { countDone, courseIds, type ProgressLesson, type ProgressModule } from "./done";
import { ProgressMap } from "./progress-map";

const lab = (id: string) => ({
  id,
  title: id,
  href: `/labs/${id}`,
  stages: [{ id: "one" }, { id: "two" }],
});
const lesson = (id: string, ...labs: string[]): ProgressLesson => ({
  id,
  title: id,
  href: `/learn/${id}`,
  questions: 0,
  labs: labs.map(lab),
});
const modules: ProgressModule[] = [
  {
    id: "own",
    number: 1,
    title: "A module that is no part of the machine",
    lessons: [
      { ...lesson("primer"), optional: true },
      lesson("logs", "store"),
      lesson("locks", "store", "mutex"),
    ],
    missions: [{ id: "stuck", title: "Stuck", href: "/missions/stuck", lesson: "locks" }],
  },
];
type Passes = Parameters<typeof passesOf>[0] & { read?: string[] };
const toDone = ({ read = [], ...passes }: Passes) => ({
  read,
  quizzes: {},
  evidence: passesOf(passes),
});

/** The markup of a lesson's place on the map. */
function place(id: string, done: Passes): string {
  const html = renderToStaticMarkup(
    <ProgressMap
      locale="en"
      has={{ labs: true, missions: true }}
      modules={modules}
      done={toDone(done)}
    />,
  );
  return html.split("<li").find((item) => item.includes(`>${id}<`)) ?? "";
}

it.each([
  ["untouched", {}, "/learn/locks", undefined],
  ["read", { read: ["locks"] }, "/learn/locks", "read"],
  ["building", { stages: ["mutex/two"] }, "/labs/mutex", "1 of 2 stages"],
  [
    "built",
    { verified: ["store"], stages: ["mutex/one"] },
    "/labs/mutex",
    "Built by you, verified, 1 of 2 labs, 1 of 2 stages",
  ],
  [
    "built",
    { verified: ["store"], stages: ["mutex", "mutex/one"] },
    "/learn/locks",
    "Built by you, passed in a browser",
  ],
])("draws a part as %s for %j, and says so in words", (state, done, href, words) => {
  const html = place("locks", done);
  expect(html).toContain(`data-state="${state}"`);
  expect(html).toContain(`href="${href}"`);
  expect(/>: ([^<]*)</.exec(html)?.[1]).toBe(words);
});

it.each([{ stages: ["cluster/stuck"] }, { verified: ["cluster-stuck"] }])(
  "marks a solved incident at its own lesson: %j",
  (done) => {
    expect(place("locks", done)).toContain("Incident solved: Stuck");
    expect(place("logs", done)).not.toContain("Stuck");
    expect(place("locks", {})).not.toContain("Stuck");
  },
);

it("counts a shared lab once, an optional lesson only if it is read, and nothing from outside the course", () => {
  const count = (done: Passes) => countDone(courseIds(modules), toDone(done));
  expect(
    count({ verified: ["store", "cluster-stuck"], stages: ["store"], read: ["gone"] }),
  ).toEqual({
    labs: { done: 1, all: 2 },
    lessons: { done: 0, all: 2 },
    missions: { done: 1, all: 1 },
  });
  expect(count({ read: ["primer"] }).lessons).toEqual({ done: 1, all: 3 });
});

it("counts a lab whose basics are finished, and says so until the whole lab is passed", () => {
  const parts = [{ id: "a" }, { id: "b", splitFrom: "c" }, { id: "c" }, { id: "d" }];
  const ids = {
    ...courseIds(modules),
    labs: [{ id: "store", stages: parts, basics: ["a", "b"] }, lab("mutex")],
  };
  const labs = (done: Passes) => countDone(ids, toDone(done)).labs;
  const stages = ["store/a", "store/b"];
  expect(labs({ stages: ["store/a"] })).toEqual({ done: 0, all: 2 });
  expect(labs({ stages })).toEqual({ done: 1, all: 2, basics: 1 });
  expect(labs({ stages: ["store/a", "store/c"] })).toEqual({ done: 1, all: 2, basics: 1 });
  expect(labs({ stages: [...stages, "store"] })).toEqual({ done: 1, all: 2 });
});
