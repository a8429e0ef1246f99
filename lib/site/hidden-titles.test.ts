import { expect, it } from "vitest";
import { createCatalog, type CatalogLab } from "@/lib/classes/model/catalog";
import { withHiddenTitles } from "./hidden-titles";

it("adds a hidden test's real title to a copy of the catalog", async () => {
  const tests = [
    { id: "a.seen", group: "a", hidden: false, title: { en: "sorts", zh: "sorts" } },
    {
      id: "a.hidden-1",
      group: "a",
      hidden: true,
      title: { en: "Hidden test 1", zh: "隐藏测试 1" },
    },
  ];
  const lab = { id: "sort", groups: [], files: [], tests, hasTimers: true };
  const catalog = createCatalog([], [lab as unknown as CatalogLab]);
  const built = new Map([["build/labs/sort/hidden-titles.json", '{"a.hidden-1":"sorts [9, 8]"}']]);
  const forStaff = await withHiddenTitles(catalog, {
    read: async (file) => built.get(file) ?? null,
  });
  expect(forStaff.labs.get("sort")?.tests.map(({ title }) => title)).toEqual([
    { en: "sorts", zh: "sorts" },
    { en: "Hidden test 1: sorts [9, 8]", zh: "隐藏测试 1：sorts [9, 8]" },
  ]);
  expect(JSON.stringify(catalog.labs.get("sort"))).not.toContain("[9, 8]");
});
