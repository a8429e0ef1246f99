import type { ReactNode } from "react";
import { expect, test } from "vitest";
import { compileMdx } from "@/lib/content/compile/compile";
import { renderMdxSections } from "@/lib/content/compile/render";
import { markHeadingIds } from "@/lib/content/mdx/tree";
import { blocksIn, nameOf, textOf } from "./blocks";
import { planLecture, type PlannedScreen } from "./plan";

const components = Object.fromEntries(
  ["Figure", "Fold", "Predict", "Choice", "Cluster", "Formula"].map((name) => [name, () => null]),
);

async function plan(...blocks: string[]): Promise<PlannedScreen[]> {
  const source = markHeadingIds(blocks.join("\n\n"));
  const text = await compileMdx(source, { heading: "Notes", back: "Back" });
  const sections = renderMdxSections(text, components);
  return planLecture(
    sections.map(({ body }) => body),
    components,
  );
}

const shown = (node: ReactNode): string[] =>
  blocksIn(node).map((block) => (block.type === "p" ? textOf(block) : nameOf(block, components)));

/** Each screen as its section, followed by its paragraphs and the names of its other blocks. */
const outline = (screens: readonly PlannedScreen[]): string[][] =>
  screens.map(({ path, blocks }) => [
    path.map(({ title }) => textOf(title)).join(" > "),
    ...shown(blocks),
  ]);

const code = "```sh\nkubectl get pods\n```";
const figure = '<Figure name="queue" caption="A queue" />';
const fold = (title: string) => `<Fold id="fold" title="${title}">\n\nHidden.\n\n</Fold>`;
const long = "This sentence only makes a paragraph long. ".repeat(6).trim();

test("notes keep every paragraph, with or without headings", async () => {
  const screens = await plan(long, long, long, "# One", "#### Two", "Run this:", code, "So.");
  expect(outline(screens)).toEqual([
    ["", long, long],
    ["", long],
    ["One"],
    ["One > Two", "Run this:", "pre"],
    ["One > Two", "So."],
  ]);
});

test("a heading directly before a component gets no screen of its own", async () => {
  const screens = await plan("## Queue", figure, "## Pods", "Run this:", code);
  expect(outline(screens)).toEqual([
    ["Queue", "Figure"],
    ["Pods", "Run this:", "pre"],
  ]);
});

test("a displayed formula stays with its sentence", async () => {
  const screens = await plan(
    "## Slope",
    "It is",
    "<Formula display>m</Formula>",
    "if that exists.",
  );
  expect(outline(screens)).toEqual([["Slope", "It is", "Formula", "if that exists."]]);
});

test("a long list continues on the next screen, and keeps its numbers", async () => {
  const items = Array.from({ length: 15 }, (_, index) => `${index + 1}. Item`);
  const lists = (await plan("## Steps", items.join("\n"))).map(
    ({ blocks }) => blocksIn(blocks)[0]!,
  );
  expect(lists.map(({ props }) => [props.start, blocksIn(props.children).length])).toEqual([
    [1, 9],
    [10, 6],
  ]);
});

test("a fold in notes stays below its question, and ends the screen", async () => {
  expect(outline(await plan("Why two sets.", fold("Hint"), "It was the race."))).toEqual([
    ["", "Why two sets.", "Fold"],
    ["", "It was the race."],
  ]);
});

test("a fold that starts open, such as a tab, is presented like a section", async () => {
  const tab = `<Fold id="go" title="Go" open>\n\n${code}\n\n</Fold>`;
  const screens = await plan("## Setup", tab, "After.");
  expect(outline(screens)).toEqual([["Setup"], ["Setup > Go", "pre"], ["Setup", "After."]]);
});

test("an illustrated lesson leaves running prose to the lecturer", async () => {
  const screens = await plan(
    ...["## Keys", "The opening.", long, `${long} Now \`run\` it:`, code, "**The rule** holds."],
    ...[figure, fold("Details"), "Who wins?", fold("Think first")],
  );
  expect(outline(screens)).toEqual([
    ["Keys", "The opening."],
    ["Keys", "Now run it:", "pre"],
    ["Keys", "The rule holds."],
    ["Keys", "Figure"],
    ["Keys", "Who wins?", "Fold"],
    ["", "Fold"],
  ]);
  expect(screens.at(-1)?.kind).toBe("optional");
});

test("a try-it's prediction has no terminal, and its commands can be run afterwards", async () => {
  const prediction = `<Predict id="p" answer="0">\n\nHow many?\n\n\`\`\`console\n$ kubectl get pods\n0\n\`\`\`\n\nNone.\n\n${figure}\n\n</Predict>`;
  const screens = await plan('<Cluster mission="m">', "Look:", code, prediction, "</Cluster>");
  expect(screens.map(({ blocks, terminal }) => [...shown(blocks), !!terminal])).toEqual([
    ["Look:", "pre", true],
    ["Predict", false],
    ["pre", true],
    ["Figure", false],
  ]);
});
