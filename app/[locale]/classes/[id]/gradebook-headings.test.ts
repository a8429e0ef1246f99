import { expect, it } from "vitest";
import type { Assignment } from "@/lib/classes/model/assignments";
import { parseItem } from "@/lib/classes/model/item";
import { listScoreColumns } from "@/lib/classes/reports/table-columns";
import { catalogOf, lab } from "@/lib/classes/testing";
import { listHeadings } from "./gradebook-headings";

const groups = [{ id: "start", title: lab.title, splitFrom: "one" }, ...lab.groups];
const page = {
  locale: "en",
  time: String,
  scope: { catalog: catalogOf({ ...lab, groups }) },
} as const;

function listTitles(
  ...rows: { item: string; section?: string; points?: number; dueAt?: number }[]
) {
  const assignments = rows.map((each) => {
    const title = { en: each.item.split(":")[0], zh: "" };
    return { section: "", title, ...each, ...parseItem(each.item) } as unknown as Assignment;
  });
  const headings = listHeadings(page, listScoreColumns(assignments));
  return headings.map(({ title, details }) => [title, ...details]);
}

it("tells apart a stage, its split-off part, combined stages, sections and exams of one title", () => {
  const titles = listTitles(
    { item: "stage:queue:start" },
    { item: "stage:queue:one" },
    { item: "lab:queue:start,two", section: "B" },
    { item: "stage:queue:removed" },
    { item: "exam:a", dueAt: 1 },
    { item: "exam:b", dueAt: 2 },
  );
  expect(titles).toEqual([
    ["exam", "1"],
    ["exam", "2"],
    ["Queue", "stage 1"],
    ["Queue", "stages 1–2"],
    ["Queue", "stages 1, 3", "[B]"],
    ["stage"],
  ]);
});

it("names the sections of a shared column only if others have different points", () => {
  const shared = ["B", "A"].map((section) => ({ item: "lab:queue", section, points: 10 }));
  expect(listTitles(...shared)).toEqual([["lab"]]);
  expect(listTitles(...shared, { item: "lab:queue", section: "C", points: 12 })).toEqual([
    ["lab", "[A, B]"],
    ["lab", "[C]"],
  ]);
});
