import { expect, it } from "vitest";
import { assignmentsOf, draftOf } from "./draft";
import { leaveOutAssignedRows, listAssignedItems } from "./sections";
import { termOf } from "./testing";
import { leaveOutAssigned } from "./unassigned";

const stages = [
  { id: "a1", splitFrom: "a" },
  { id: "a2", splitFrom: "a" },
  { id: "a" },
  { id: "b" },
  { id: "c" },
  { id: "given", isGiven: true },
].map((stage, index) => ({ ...stage, number: index + 1, minutes: 10 }));
const assignable = [{ item: "lab:queue", title: "Queue", minutes: 60, points: 18, stages }];

it.each([
  ["lab:queue:a,b", "lab:queue:a,b", ""],
  ["lab:queue:a,b", "lab:queue:b,a", ""],
  ["lab:queue:a,b", "lab:queue", ""],
  ["lab:queue:a,b", "stage:queue:c lab:other:a,b break-it:queue", "lab:queue:a,b"],
  ["lab:queue:a,b,c", "stage:queue:b", "lab:queue:a,c"],
  ["lab:queue:a,b", "lab:queue:b,c", "lab:queue:a"],
  ["stage:queue:a stage:queue:b stage:queue:c", "lab:queue:a,b", "stage:queue:c"],
  ["lab:queue", "lab:queue:a,gone", "lab:queue:b,c"],
  ["lab:queue:a1,b", "stage:queue:a", "stage:queue:b"],
  ["lab:queue:a,b", "lab:queue:a1,c", "lab:queue:a2,a.alone,b"],
  ["lab:queue:a", "lab:queue:a1,a2", "lab:queue:a.alone"],
  ["lab:queue", "lab:queue:a,b,c", ""],
  ["stage:queue:c lab:queue", "lab:queue:a,b", "stage:queue:c"],
  ["lesson:intro mission:outage", "lesson:intro", "mission:outage"],
])("plans %s for a class that has %s as %j", (planned, assigned, expected) => {
  const items = planned.split(" ").map((item) => ({ item, title: item, minutes: 1, points: 1 }));
  const rest = leaveOutAssigned([items], assigned.split(" "), assignable, "en").flat();
  expect(rest.map(({ item }) => item).join(" ")).toBe(expected);
});

it("gives the rest its own title and minutes, its share of the points, and the same week", () => {
  const planned = { item: "lab:queue:a,b,c", title: "All", minutes: 50, points: 30, week: 3 };
  expect(leaveOutAssigned([[planned]], ["stage:queue:b"], assignable, "en")).toEqual([
    [{ item: "lab:queue:a,c", title: "Queue · stages 1–3, 5", minutes: 40, points: 24, week: 3 }],
  ]);
});

it.each([
  ["A", ["lesson:intro undefined 2099-01-11", "lab:queue:a,c 48 2099-01-18"]],
  ["B", ["lab:queue:a,b,c 60 2099-01-18"]],
  ["C", ["lesson:intro undefined 2099-01-11"]],
])("gives section %s only the part of the edited plan that it lacks", (section, expected) => {
  const lessons = [
    [{ item: "lesson:intro", title: "Intro", minutes: 5 }],
    [{ item: "lab:queue:a,b,c", title: "All", minutes: 50, points: 30 }],
  ];
  const assigned = [
    { item: "stage:queue:b", section: "a" },
    { item: "lesson:intro", section: "B" },
    { item: "lab:queue", section: "C" },
  ];
  const periods = draftOf({ lessons }, termOf(2), { "lab:queue:a,b,c": { points: "60" } }, {});
  const items = listAssignedItems(assigned, section);
  const assignments = assignmentsOf(
    leaveOutAssignedRows(periods, items, assignable, "en"),
    termOf(2),
  );
  expect(
    assignments.map(({ item, points, due }) => `${item} ${points} ${due?.slice(0, 10)}`),
  ).toEqual(expected);
});
