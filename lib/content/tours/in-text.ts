/** Runs the `<Tour>`s of a text, compares each with the text inside it, and hands the results to the compiler. */
import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { messageOf } from "@/lib/contract/message-of";
import { isElement, lineOf, propertyOf, type JsxElement } from "../mdx/elements";
import { idOfHeading } from "../mdx/heading-ids";
import { SceneError } from "../issues/scene-error";
import { parseCodeMeta } from "../schema/code";
import { loadTour, type FinishedTour } from "./load";

/** A `##` heading inside a tour, and the blocks up to the next one. */
interface Section {
  readonly id: string;
  readonly heading: Nodes;
  readonly blocks: Nodes[];
}

/** @throws SceneError if a tour fails, or its text describes something that the run does not have */
export async function toursOf(
  tree: Root,
  load: (name: string) => Promise<FinishedTour> = loadTour,
): Promise<FinishedTour[]> {
  const tours: FinishedTour[] = [];
  const placed = new Set<Nodes>();
  for (const element of elementsIn(tree, "Tour")) {
    const name = propertyOf(element, "name") ?? "";
    const tour = await load(name).catch((error: unknown) => {
      throw new SceneError(`<Tour name="${name}">: ${messageOf(error)}`, lineOf(element), error);
    });
    const sections = sectionsOf(element);
    checkSteps(element, sections, tour);
    sections.forEach((section, index) => checkBreaks(section, tour.steps[index]!));
    checkFiles(tree, tour);
    for (const { blocks } of sections) blocks.forEach((block) => placed.add(block));
    tours.push(tour);
  }
  const stray = elementsIn(tree, "Break").find((element) => !placed.has(element));
  if (stray) refuse(stray, "<Break> must be on lines of its own, below a heading inside a <Tour>");
  return tours;
}

/** Remark plugin: wraps each step's text in a `<section>`, and adds what the run recorded. */
export function placeTours(tours: readonly FinishedTour[]) {
  return (tree: Root): void =>
    elementsIn(tree, "Tour").forEach((element, at) => {
      const { script, steps } = tours[at]!;
      element.attributes.push(attribute("script", JSON.stringify(script)));
      const sections = sectionsOf(element).map(({ id, heading, blocks }, index) => {
        const { record, failure } = steps[index]!;
        for (const block of blocks) {
          if (isElement(block, "Break"))
            block.attributes.push(attribute("record", JSON.stringify(failure)));
        }
        const printed = flowElement("TourRecord", attribute("record", JSON.stringify(record)), []);
        return flowElement("section", attribute("data-step", id), [heading, printed, ...blocks]);
      });
      (element.children as Nodes[]).splice(0, Infinity, ...sections);
    });
}

function sectionsOf(tour: JsxElement): Section[] {
  const sections: Section[] = [];
  for (const node of tour.children as Nodes[]) {
    const current = sections.at(-1);
    if (node.type === "heading" && node.depth === 2)
      sections.push({ id: idOfHeading(node) ?? "", heading: node, blocks: [] });
    else if (current) current.blocks.push(node);
    else refuse(node, "<Tour> must begin with the ## heading of its first step");
  }
  return sections;
}

function checkSteps(element: Nodes, sections: readonly Section[], { steps }: FinishedTour): void {
  const ids = steps.map(({ id }) => id);
  const advice = `Write one ## heading for each step, in this order: ${ids.join(", ")}`;
  const unknown = sections.find(({ id }) => !ids.includes(id));
  if (unknown) refuse(unknown.heading, `the tour's run has no step "${unknown.id}". ${advice}`);
  if (sections.map(({ id }) => id).join() !== ids.join())
    refuse(element, `the headings differ from the steps of the tour's run. ${advice}`);
}

function checkBreaks({ id, blocks }: Section, { failure }: FinishedTour["steps"][number]): void {
  for (const block of blocks) {
    if (!isElement(block, "Break")) continue;
    if (!failure) refuse(block, `<Break>: the tour has no run that breaks the step "${id}"`);
    const shows = propertyOf(block, "shows") ?? "";
    const transcript = failure.transcript ?? "";
    if (!transcript.includes(shows))
      refuse(block, `<Break>: the run does not show "${shows}". It prints:\n${transcript}`);
  }
}

function checkFiles(tree: Root, { files }: FinishedTour): void {
  visit(tree, "code", (block) => {
    const title = parseCodeMeta(block.meta ?? "")?.title;
    const used = Object.entries(files).find(([name]) => name === title)?.[1];
    if (used !== undefined && used.trim() !== block.value.trim())
      refuse(block, `the tour's run uses another ${title}:\n${used}`);
  });
}

function refuse(node: Nodes, message: string): never {
  throw new SceneError(message, lineOf(node));
}

function elementsIn(tree: Root, name: string): JsxElement[] {
  const found: JsxElement[] = [];
  visit(tree, (node) => {
    if (isElement(node, name)) found.push(node);
  });
  return found;
}

type Attribute = JsxElement["attributes"][number];

function attribute(name: string, value: string): Attribute {
  return { type: "mdxJsxAttribute", name, value };
}

function flowElement(name: string, only: Attribute, children: Nodes[]): Nodes {
  return { type: "mdxJsxFlowElement", name, attributes: [only], children } as Nodes;
}
