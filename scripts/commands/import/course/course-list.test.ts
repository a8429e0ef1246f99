import { expect, it } from "vitest";
import { parseManifest } from "@/lib/content/course/manifest";
import { withOutline } from "./course-list";

const pathOf = (id: string) => `${id === "f" ? "net" : "os"}/${id}`;

it.each(["\n", "\r\n"])("adds and moves entries, and keeps comments and fields (%j)", (newline) => {
  const lines = [
    "name: 1.30 # As typed.",
    "modules:",
    "  - orientation",
    "  - id: os",
    "    title: 'OS'",
    "    lessons:",
    "+     - id: a",
    "      - id: b # The second.",
    "+ - id: net",
    "+   title: Net",
    "+   lessons:",
    "+     - id: f",
    "      - id: d",
    "        labs: [queue]",
    "+       path: os/d",
    "# The end.",
    "",
  ];
  const before = lines.filter((line) => !line.startsWith("+")).join(newline);
  const builtIn = parseManifest(before).value!.modules[0]!.lessons.map(({ id }) => id);
  const modules = [
    { id: "orientation", lessons: builtIn },
    { id: "os", lessons: ["a", "b"] },
    { id: "net", titles: { en: "Net" }, lessons: ["f", "d"] },
  ];
  expect(withOutline(before, modules, pathOf).replace(/\s+(?=# The end)/, newline)).toBe(
    lines.join(newline).replaceAll("+", " "),
  );
});

it.each([
  "builtIn: before # Keep.\n",
  "# Keep.\nmodules:\n  - { id: os, title: OS, lessons: [a] }\n",
])("adds to %j", (source) => {
  const text = withOutline(
    source,
    [{ id: "os", titles: { en: "1.30" }, lessons: ["a", "b"] }],
    pathOf,
  );
  expect(parseManifest(text).value?.modules).toMatchObject([
    { id: "os", title: { en: "1.30" }, lessons: [{ id: "a" }, { id: "b" }] },
  ]);
  expect(text).toContain("# Keep.");
});

it("leaves the text as it was typed if nothing changes", () => {
  const source = "modules:   [{id: os,   title: OS, lessons: [a]}]";
  expect(withOutline(source, [{ id: "os", lessons: ["a"] }], pathOf)).toBe(source);
});
