import { expect, it } from "vitest";
import type { Assignment } from "@/lib/classes/model/assignments";
import { parseItem } from "@/lib/classes/model/item";
import { catalogOf, lab } from "@/lib/classes/testing";
import { listHeadings } from "./gradebook-headings";

const groups = [{ id: "start", title: lab.title, splitFrom: "one" }, ...lab.groups];
const page = {
  locale: "en",
  time: String,
  scope: { catalog: catalogOf({ ...lab, groups }) },
} as const;

it("tells apart a stage, its split-off part, combined stages, sections and exams of one title", () => {
  const columns = [
    { item: "stage:queue:start" },
    { item: "stage:queue:one" },
    { item: "lab:queue:start,two", section: "B" },
    { item: "stage:queue:removed" },
    { item: "exam:a", dueAt: 1 },
    { item: "exam:b", dueAt: 2 },
  ].map((each, index) => {
    const title = { en: each.item.split(":")[0], zh: "" };
    const assignment = { section: "", title, ...each, ...parseItem(each.item) };
    return { assignment: assignment as unknown as Assignment, indexes: [index] };
  });
  expect(listHeadings(page, columns).map(({ title, details }) => [title, ...details])).toEqual([
    ["Queue", "stage 1"],
    ["Queue", "stages 1–2"],
    ["Queue", "stages 1, 3", "[B]"],
    ["stage"],
    ["exam", "1"],
    ["exam", "2"],
  ]);
});
