import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import room from "@/labs/figure-room.json";
import { views } from "@/labs/views";
import { columnSteps, roomSteps } from "@/lib/ui/mdx/room-steps";

test("the style sheet has the same steps", () => {
  const css = readFileSync(
    path.join(import.meta.dirname, "..", "..", "..", "lib", "ui", "mdx", "figure-frame.module.css"),
    "utf8",
  );
  const steps = [
    ...css.matchAll(/min-width: ([\d.]+)rem\)\s*\{\s*\.body\s*\{\s*--room: var\(--room-(\d+)/g),
  ].map(([, width, index]) => [Number(index), Number(width)]);
  expect([[0, 0], ...steps]).toEqual([...roomSteps.entries()]);
});

test("every figure has been measured (if not, run npm run figure-heights)", () => {
  expect(Object.keys(room).sort()).toEqual(
    Object.keys(views)
      .filter((name) => views[name]?.figure)
      .sort(),
  );
  for (const [name, { en, zh }] of Object.entries(room)) {
    const { length } = views[name]?.wide ? roomSteps : columnSteps;
    expect([name, en.length, zh.length]).toEqual([name, length, length]);
  }
});
