/** Divides a lesson into the screens of a lecture. */
import { Children, cloneElement, type ReactNode } from "react";
import { isAnswerTitle } from "@/lib/contract/answer-title";
import { jsonIn } from "@/lib/contract/scene-script";
import type { TourRecord } from "@/lib/contract/tour";
import { textWidth } from "../scene/picture";
import {
  blocksIn,
  descendantsOf,
  hasCommands,
  isBlock,
  lastSentenceOf,
  linesOf,
  nameOf,
  textOf,
  type Block,
  type Components,
} from "./blocks";

export interface PlannedHeading {
  readonly id: string | undefined;
  readonly depth: number;
  readonly title: ReactNode;
}

export interface PlannedScreen {
  /** The headings that enclose the screen, the outermost first. */
  readonly path: readonly PlannedHeading[];
  /** Whether the screen starts its section, and shows the heading above its blocks. */
  readonly hasHeading: boolean;
  /** The clicker does not open the folds of an `optional` screen. */
  readonly kind: "text" | "exhibit" | "figure" | "optional";
  readonly blocks: readonly ReactNode[];
  /** The try-it whose terminal is below the screen. */
  readonly terminal?: Block | undefined;
}

/** A lesson is illustrated if it has a lab's figure, or three of these components. */
const showpieces = ["Scene", "Figure", "Predict", "Cluster", "TourRecord", "Exercise"];
const fewestShowpieces = 3;
const folds = ["Fold", "Changed", "details"];
/** A displayed formula is text, because it is usually part of a sentence. */
const textBlocks = ["p", "ul", "ol", "dl", "blockquote", "Callout", "Formula"];
/** A screen holds this many lines of text, of which a heading takes two. */
const mostLines = 12;
const spareLines = 3;
/** A paragraph of up to this many lines can share a screen with what it introduces. */
const mostLeadLines = 3.7;
/** Bold text of this width is a statement, and shorter bold text is a term. */
const statementWidth = 20;

/**
 * Each heading starts a screen, and each block that is not text gets one of its own, below the
 * sentence that introduces it. Notes keep all their text. An illustrated lesson leaves its running
 * prose to the lecturer, and its optional folds to a last screen.
 */
export function planLecture(lesson: ReactNode, components: Components): PlannedScreen[] {
  const planner = new Planner(lesson, components);
  planner.addAll(blocksIn(lesson));
  return planner.finish();
}

/** Whether the author has marked a paragraph with a bold statement, or with a bold start. */
function isEmphasized({ props: { children } }: Block): boolean {
  return Children.toArray(children).some(
    (part, index) =>
      isBlock(part) &&
      part.type === "strong" &&
      (index === 0 || textWidth(textOf(part)) >= statementWidth),
  );
}

class Planner {
  readonly #components: Components;
  readonly #isIllustrated: boolean;
  readonly #screens: PlannedScreen[] = [];
  readonly #optional: Block[] = [];
  #path: readonly PlannedHeading[] = [];
  /** The screen that is being filled. */
  #text: Block[] = [];
  #hasHeading = false;
  /** The paragraph that goes above the next exhibit. */
  #lead: Block | undefined;
  /** The last block, unless a section or a try-it has just begun. */
  #previous: Block | undefined;
  #tryIt: Block | undefined;
  #tour: Block | undefined;

  constructor(lesson: ReactNode, components: Components) {
    this.#components = components;
    this.#isIllustrated =
      this.#count(lesson, ["Figure"]) > 0 || this.#count(lesson, showpieces) >= fewestShowpieces;
  }

  addAll(blocks: readonly Block[]): void {
    blocks.forEach((block, index) => this.#add(block, blocks[index + 1]));
  }

  finish(): PlannedScreen[] {
    this.#endText();
    const blocks = this.#optional;
    if (blocks.length === 0) return this.#screens;
    return [...this.#screens, { path: [], hasHeading: false, kind: "optional", blocks }];
  }

  #add(block: Block, next: Block | undefined): void {
    const name = this.#name(block);
    const { children, id } = block.props;
    const depth = Number(/^h([1-6])$/.exec(name)?.[1]);
    if (depth) return this.#addHeading({ id: id as string | undefined, depth, title: children });
    if (this.#isWrapper(block)) return this.addAll(blocksIn(children));
    if (name === "Cluster") this.#addTryIt(block);
    else if (name === "Tour") this.#addTour(block);
    else if (name === "Predict") this.#addPrediction(block);
    else if (folds.includes(name)) this.#addFold(block);
    else if (name === "hr") this.#endText();
    else if (!this.#isText(block)) this.#addExhibit(block);
    else if (name === "p") this.#addParagraph(block, next);
    else if (name === "ul" || name === "ol") this.#addList(block);
    else this.#addText(block);
    // A tour's record is between a heading and the paragraph that opens its section.
    if (name !== "TourRecord") this.#previous = block;
  }

  #addHeading(heading: PlannedHeading): void {
    this.#endText();
    this.#path = [...this.#path.filter(({ depth }) => depth < heading.depth), heading];
    this.#hasHeading = true;
    this.#previous = undefined;
  }

  #addParagraph(paragraph: Block, next: Block | undefined): void {
    const isShort = linesOf(paragraph) <= mostLeadLines;
    const introduces = /[:：]\s*$/.test(textOf(paragraph));
    const isKept =
      !this.#isIllustrated ||
      !this.#previous ||
      !!this.#tryIt ||
      isEmphasized(paragraph) ||
      (!!next && this.#isAnswer(next, paragraph));
    const lead = isShort && (isKept || introduces) ? paragraph : undefined;
    const shown = lead ?? (isKept ? paragraph : introduces ? lastSentenceOf(paragraph) : undefined);
    if (!shown) return;
    // A heading keeps its opening paragraph, unless that is one line about the next block.
    const staysWithHeading =
      !this.#previous && this.#hasHeading && !(introduces && linesOf(paragraph) <= 2);
    if (next && this.#takesLead(next) && (lead || !isKept) && !staysWithHeading) this.#lead = shown;
    else this.#addText(shown, introduces && next ? Math.min(linesOf(next), 4) : 0);
  }

  /** A list that does not fit continues on the next screen. */
  #addList(list: Block): void {
    const items = blocksIn(list.props.children);
    const part = (from: number, to: number): Block =>
      cloneElement(
        list,
        list.type === "ol" ? { start: Number(list.props.start ?? 1) + from } : {},
        items.slice(from, to),
      );
    for (let from = 0, to = 1; from < items.length; from = to++) {
      if (!this.#fits(part(from, to))) this.#endFullText();
      while (to < items.length && this.#fits(part(from, to + 1))) to++;
      // Slightly smaller text is better than a last item on a screen of its own.
      if (this.#fits(part(from, items.length), -spareLines)) to = items.length;
      this.#text.push(part(from, to));
    }
  }

  /** @param following the lines that must fit below the block */
  #addText(block: Block, following = 0): void {
    if (!this.#fits(block, following)) this.#endFullText();
    this.#text.push(block);
  }

  #addExhibit(block: Block): void {
    const lead = this.#lead;
    this.#lead = undefined;
    // A heading gets no screen of its own, because every screen names its section.
    if (this.#text.length > 0) this.#endText();
    this.#hasHeading = false;
    const name = this.#name(block);
    const isTourStep = name === "TourRecord" || name === "Break";
    const isFigure = isTourStep || ["Scene", "Figure", "MermaidDiagram"].includes(name);
    const shown = isTourStep
      ? cloneElement(block, { tour: this.#tour?.props, step: this.#path[0]?.id })
      : block;
    this.#screens.push({
      path: this.#path,
      hasHeading: false,
      kind: isFigure ? "figure" : "exhibit",
      blocks: lead ? [lead, shown] : [shown],
      terminal: hasCommands(block) && name !== "Predict" ? this.#tryIt : undefined,
    });
    // A tour's output needs the whole width, so it follows the picture.
    if (isTourStep && (jsonIn(String(block.props.record), "en") as TourRecord).transcript) {
      const blocks = [cloneElement(shown, { isOutput: true })];
      this.#screens.push({ path: this.#path, hasHeading: false, kind: "exhibit", blocks });
    }
  }

  /** Figures and code in the explanation follow on screens of their own, and so do a try-it's commands. */
  #addPrediction(prediction: Block): void {
    const parts = blocksIn(prediction.props.children);
    const part = (name: string) => parts.find(({ props }) => props["data-part"] === name);
    const explanation = blocksIn(part("explanation")?.props.children);
    const firstExhibit = explanation.findIndex((block) => !this.#isText(block));
    const later = firstExhibit < 0 ? [] : explanation.splice(firstExhibit);
    const shortened = parts.map((each) =>
      each === part("explanation") ? cloneElement(each, { children: explanation }) : each,
    );
    this.#addExhibit(cloneElement(prediction, {}, ...shortened));
    if (this.#tryIt) this.addAll(blocksIn(part("commands")?.props.children));
    this.addAll(later);
  }

  #addFold(fold: Block): void {
    const { id, title, children } = fold.props;
    const isOpen = fold.props.open === true;
    if (!isOpen && (!this.#isIllustrated || this.#isAnswer(fold, this.#previous))) {
      // The fold stays below its question, and nothing follows it that could give the answer away.
      const last = this.#screens.at(-1);
      const followsExhibit = this.#previous && this.#text.length === 0 && last?.kind === "exhibit";
      if (followsExhibit && !last.terminal && !folds.includes(this.#name(this.#previous!)))
        this.#screens.splice(-1, 1, { ...last, blocks: [...last.blocks, fold] });
      else this.#text.push(fold);
      this.#endText();
    } else if (isOpen || (this.#name(fold) === "Fold" && this.#count(children, showpieces) > 0)) {
      const outer = this.#path;
      this.#addHeading({ id: id as string, depth: 7, title: String(title).replaceAll("`", "") });
      this.addAll(blocksIn(children));
      this.#endText();
      this.#path = outer;
    } else this.#optional.push(fold);
  }

  #addTryIt(tryIt: Block): void {
    if (this.#text.length > 0) this.#endText();
    this.#tryIt = tryIt;
    this.#previous = undefined;
    this.addAll(blocksIn(tryIt.props.children));
    // The closing text may set a task, so it gets the terminal. So does a try-it without commands.
    const hasTerminal = this.#screens.some(({ terminal }) => terminal === tryIt);
    if (this.#text.length > 0 || !hasTerminal) {
      const blocks = this.#text.splice(0);
      this.#screens.push({
        path: this.#path,
        hasHeading: false,
        kind: "exhibit",
        blocks,
        terminal: tryIt,
      });
      this.#hasHeading = false;
    }
    this.#tryIt = undefined;
  }

  #addTour(tour: Block): void {
    this.#tour = tour;
    for (const step of blocksIn(tour.props.children)) {
      // The compiler puts the record directly below the heading. A lecture shows the opening first.
      const [heading, record, ...rest] = blocksIn(step.props.children);
      const opening = rest[0]?.type === "p" ? rest.splice(0, 1) : [];
      this.addAll([heading!, ...opening, record!, ...rest]);
    }
    this.#tour = undefined;
  }

  #endText(): void {
    if (this.#text.length > 0 || this.#hasHeading) {
      this.#screens.push({
        path: this.#path,
        hasHeading: this.#hasHeading,
        kind: "text",
        blocks: this.#text.splice(0),
      });
    }
    this.#hasHeading = false;
  }

  /** A block that is too long for any screen stays below its heading. */
  #endFullText(): void {
    if (this.#text.length > 0) this.#endText();
  }

  #fits(block: Block, following = 0): boolean {
    const lines = [...this.#text, block].reduce((sum, each) => sum + linesOf(each), following);
    return lines + (this.#hasHeading ? 2 : 0) <= mostLines;
  }

  #name(block: Block): string {
    return nameOf(block, this.#components);
  }

  #count(node: ReactNode, names: readonly string[]): number {
    return descendantsOf(node).filter((block) => names.includes(this.#name(block))).length;
  }

  /** A paragraph with an image or a video is a figure, and a try-it's list with commands needs the terminal. */
  #isText(block: Block): boolean {
    const name = this.#name(block);
    if (name === "p") return this.#count(block, ["img", "video"]) === 0;
    return textBlocks.includes(name) && !(this.#tryIt && hasCommands(block));
  }

  /** An element that only groups blocks, such as the footnotes or a `<div>` in Markdown. */
  #isWrapper(block: Block): boolean {
    if (block.type === "section") return true;
    const { className, children } = block.props;
    const hasBlocks = descendantsOf(children).some(({ type }) => type === "p" || type === "li");
    return block.type === "div" && !className && hasBlocks && blocksIn(children).length > 1;
  }

  /** Figures and predictions need the whole screen, and have their own caption or question. */
  #takesLead(block: Block): boolean {
    const others = ["Scene", "Figure", "Predict", "Cluster", "Tour", "TourRecord", "Break", "hr"];
    const name = this.#name(block);
    if (this.#isText(block) || this.#isWrapper(block) || /^h[1-6]$/.test(name)) return false;
    return ![...others, ...folds].includes(name);
  }

  /** Whether a block is a fold that hides an answer, as opposed to optional detail. */
  #isAnswer(block: Block, previous: Block | undefined): boolean {
    if (!folds.includes(this.#name(block))) return false;
    const title = String(block.props.title ?? textOf(blocksIn(block.props.children)[0]));
    return isAnswerTitle(title) || (previous?.type === "p" && /[?？]\s*$/.test(textOf(previous)));
  }
}
