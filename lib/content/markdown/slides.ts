/** Speaker notes, which run from a marker to the end of a slide. */
import type { Root } from "mdast";
import { visit } from "unist-util-visit";
import { lineOf, type Reading } from "./reading";

const noteMarker = /^[Nn]otes?:/;
const slideBreak = /^-{2,4}\s*$/;

/**
 * Reports the notes of remark (`???`) and reveal.js (`Note:`), which readers would see. Ordinary
 * prose also says "Note:", so that marker counts only in a deck of slides.
 */
export function reportSpeakerNotes(
  source: string,
  parse: (text: string) => Root,
  reading: Reading,
): void {
  if (!/^(?:\?\?\?\s*?$|notes?:)/im.test(source)) return;

  const lines = source.split("\n");
  const isCode = new Uint8Array(lines.length);
  visit(
    parse(source),
    "code",
    (node) => void isCode.fill(1, lineOf(node) - 1, node.position?.end.line),
  );

  const breaks = lines.flatMap((line, index) =>
    slideBreak.test(line) && !isCode[index] && !lines[index - 1]?.trim() ? [index] : [],
  );
  const ends = [...breaks, lines.length];

  const isReveal = /<!-- *\.(?:slide|element):/.test(source);
  const longestSlide = ends.reduce(
    (most, end, index) => Math.max(most, lines.slice(ends[index - 1], end).join("").length),
    0,
  );
  // A long part between two rules is a section of an ordinary text.
  const maybeSlides = breaks.length > 0 && longestSlide < 1500;
  const markerCount = lines.filter((line, index) => noteMarker.test(line) && !isCode[index]).length;
  // A deck has several slides, and notes on more than half of them.
  const isDeck =
    maybeSlides && breaks.length > 1 && markerCount > 1 && 2 * markerCount > ends.length;
  // In prose, "Note:" alone on a line introduces a list or a block.
  const isBare = (index: number): boolean =>
    /^notes?:\s*$/i.test(lines[index] ?? "") && /^\p{L}/u.test(lines[index + 1] ?? "");

  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? "";
    const isRemark = line.trimEnd() === "???";
    const isNote = noteMarker.test(line) && (isReveal || maybeSlides);
    if (isCode[index] || (!isRemark && !isNote)) continue;
    let end = index + 1;
    while (end < lines.length && (isCode[end] || !slideBreak.test(lines[end] ?? ""))) end++;
    const notes = lines.slice(index, end);
    const hasHeading = notes.some((note, at) => /^#{1,6} /.test(note) && !isCode[index + at]);
    if (isNote && !isReveal && hasHeading) continue;
    if (isNote && !isReveal && !isDeck && !isBare(index)) {
      if (longestSlide < 600) {
        reading.warn(
          index + 1,
          `"Note:" is shown as ordinary text. If it starts a slide's speaker notes, put them between <!-- and -->. If not, write **Note:**`,
        );
      }
      continue;
    }

    reading.decline("other-tools", index + 1, line, isRemark || isReveal);
  }
}
