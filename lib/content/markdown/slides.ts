/** Speaker notes, which run from a marker to the end of a slide. */
import type { Root } from "mdast";
import { visit } from "unist-util-visit";
import { lineOf, type Reading } from "./reading";

const slideBreak = /^-{2,4}\s*$/;

/**
 * Returns the text without the notes of remark (`???`) and reveal.js (`Note:`), with unchanged
 * offsets. Ordinary prose also says "Note:", so that marker counts only in what looks like slides.
 */
export function withoutSpeakerNotes(
  source: string,
  parse: (text: string) => Root,
  reading: Reading,
): string {
  if (!/^(?:\?\?\?\s*?$|notes?:)/im.test(source)) return source;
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
  const longest = ends.reduce(
    (most, end, index) => Math.max(most, lines.slice(ends[index - 1], end).join("").length),
    0,
  );
  // A long part between two rules is a section of an ordinary text.
  const isSlides = (line: string): boolean =>
    breaks.length > 0 &&
    !line.startsWith("NOTE") &&
    longest < (line.trimEnd().endsWith(":") ? 1500 : 600);

  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? "";
    const isRemark = line.trimEnd() === "???";
    const isNote = /^notes?:/i.test(line) && (isReveal || isSlides(line));
    if (isCode[index] || (!isRemark && !isNote)) continue;
    let end = index + 1;
    while (end < lines.length && (isCode[end] || !slideBreak.test(lines[end] ?? ""))) end++;
    const notes = lines.slice(index, end);
    const hasHeading = notes.some((note, at) => /^#{1,6} /.test(note) && !isCode[index + at]);
    if (isNote && !isReveal && hasHeading) continue;

    if (isRemark && hasHeading && breaks.length === 0 && end === lines.length)
      reading.refuse(
        index + 1,
        '"???" starts speaker notes, but it is unclear where they end. Put them between <!-- and -->. If these are not notes, write \\???',
      );
    else
      reading.warn(
        index + 1,
        `"${isRemark ? "???" : "Note:"}" starts a slide's speaker notes, so the text up to line ${end} is left out. To publish it, write ${isRemark ? "\\???" : "**Note:**"}`,
      );
    for (let at = index; at < end; at++) lines[at] = " ".repeat(lines[at]?.length ?? 0);
    index = end;
  }
  return lines.join("\n");
}
