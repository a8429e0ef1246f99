/** On a phone, sentences wrap, and tables keep their rows and scroll sideways. */

/** Matches a terminal's CSI escape sequence, such as a color code. */
export const controlSequence = /\x1b\[[\d;?]*[a-z]/gi;

/** The characters that take two columns. */
const wideRanges = "\\u2e80-\\ua4cf\\uac00-\\ud7a3\\uf900-\\ufaff\\ufe30-\\ufe6f\\uff00-\\uff60";
const wideCharacter = new RegExp(`[${wideRanges}]`, "g");

/** Matches an escape sequence, a space, a word or a wide character, with any Chinese punctuation after it. A line may break before each. */
const unbreakablePiece = new RegExp(
  `${controlSequence.source}|\\s|[^\\s\\x1b${wideRanges}]+[，。；：、！？）]*|[^][，。；：、！？）]*`,
  "gi",
);

/** The number of our own OSC sequence. It follows each line break that wrapping adds, and its indentation. */
export const wrapCode = 7701;

/** The widest that a table may make the terminal, in columns. Longer rows wrap too. */
const mostColumns = 320;

const widthOf = (text: string): number =>
  text.replace(controlSequence, "").replace(wideCharacter, "..").replaceAll("\t", " ".repeat(8))
    .length;

/**
 * Whether a line has columns, which are separated by a tab or by several spaces. A deeply indented
 * line counts too, because `kubectl describe` leaves the first column empty for a second value.
 */
export const isTableRow = (line: string): boolean =>
  /\S( {2,}|\t+)\S|^ {12,}\S/.test(line.replace(controlSequence, ""));

/** Prepares output for a terminal that is wider than its visible part. */
export class NarrowOutput {
  /** The width of the widest row of a table so far, in columns. */
  tableColumns = 0;
  #column = 0;

  /**
   * @param text may end in the middle of a line
   * @param columns the visible width
   * @param mayHaveTables false for commands and messages
   */
  fit(text: string, columns: number, mayHaveTables: boolean): string {
    const lines = text.split("\n").map((line, i) => {
      if (i > 0) this.#column = 0;
      if (!mayHaveTables || !isTableRow(line)) return this.#wrap(line, columns);
      this.#column += widthOf(line);
      this.tableColumns = Math.min(mostColumns, Math.max(this.tableColumns, this.#column));
      return line;
    });
    return lines.join("\n");
  }

  #wrap(line: string, columns: number): string {
    const indent = Math.min(/^ */.exec(line)![0].length, Math.floor(columns / 4));
    const parts = (line.match(unbreakablePiece) ?? []).flatMap((word) =>
      widthOf(word) >= columns - indent ? Array.from(word) : word,
    );

    let wrapped = "";
    for (const [i, part] of parts.entries()) {
      const width = widthOf(part);
      // xterm would move a space beyond the last column to a row of its own.
      const needed = parts[i + 1] === " " ? width + 1 : width;
      if (width > 0 && part !== " " && this.#column + needed > columns) {
        wrapped += `\n${" ".repeat(indent)}\x1b]${wrapCode}\x07`;
        this.#column = indent;
      }
      wrapped += part;
      this.#column = part === "\r" ? 0 : this.#column + width;
    }
    return wrapped;
  }
}
