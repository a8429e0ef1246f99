/** Characters that must not begin a line in Chinese. */
const noLineStart = /^[，。、；：？！）》」』”’…—%]/u;
/** Characters that must not end a line. */
const noLineEnd = /[（《「『“‘]$/u;

/** The width of a text in columns. A Chinese character takes two. */
function countColumns(text: string): number {
  let sum = 0;
  for (const character of text) {
    sum +=
      /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe4f\uff00-\uff60\uffe0-\uffe6]/u.test(
        character,
      )
        ? 2
        : 1;
  }
  return sum;
}

const wordSegmenter = new Intl.Segmenter("zh", { granularity: "word" });
const endsInChinese = /[\u2e80-\u9fff\uf900-\ufaff\uff00-\uffef]$/u;

/** Splits a text at the possible line breaks: between Chinese words and at spaces. */
function splitAtBreaks(text: string): string[] {
  const pieces: string[] = [];
  const segments = (text.match(/`[^`]*`|[^`]+/gu) ?? []).flatMap((part) =>
    part.startsWith("`") ? [part] : [...wordSegmenter.segment(part)].map(({ segment }) => segment),
  );
  for (const segment of segments) {
    const last = pieces.at(-1) ?? " ";
    const joinsLastPiece =
      segment.trim() === "" ||
      noLineStart.test(segment) ||
      noLineEnd.test(last) ||
      !(
        /\s$/.test(last) ||
        endsInChinese.test(last) ||
        endsInChinese.test(segment) ||
        noLineStart.test(last)
      );
    if (joinsLastPiece && pieces.length > 0) pieces[pieces.length - 1] = last + segment;
    else pieces.push(segment);
  }
  return pieces;
}

/**
 * Breaks a Chinese text into exactly `count` lines of similar width. A short text leaves some
 * empty.
 */
export function fitLines(text: string, count: number): string[] {
  const pieces = splitAtBreaks(text);
  const lines: string[] = [];
  for (let linesLeft = count; linesLeft > 0; linesLeft--) {
    const width = countColumns(pieces.join("")) / linesLeft;
    let line = "";
    while (pieces.length > 0) {
      const piece = pieces[0] ?? "";
      // A piece that overflows by more than half moves to the next line, if there is one.
      if (linesLeft > 1 && line !== "" && countColumns(line) + countColumns(piece) / 2 > width)
        break;
      line += piece;
      pieces.shift();
    }
    lines.push(line.trimEnd());
  }
  return lines;
}
