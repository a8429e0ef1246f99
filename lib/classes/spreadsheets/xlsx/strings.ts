/**
 * Reads the strings of an .xlsx file. A string consists of runs, which each have their own
 * formatting.
 */
import type { Cell } from "../grid";
import { type Archive, isTrue, type XmlVisitor } from "./archive";

/** Joins the runs of one string, shared or inline. */
export class RichText implements XmlVisitor {
  readonly #runs: { text: string; isStruckOut?: boolean }[] = [{ text: "" }];

  /** In the XML, `r` starts a run, `rPr` holds its formatting, and `t` its text. */
  open(tag: string, { val = "1" }: { val?: string }): void {
    if (tag === "r") this.#runs.push({ text: "" });
    else if (tag === "rPr") this.#runs.at(-1)!.isStruckOut = false;
    else if (tag === "strike") this.#runs.at(-1)!.isStruckOut = isTrue(val);
  }

  text(text: string, parents: readonly string[]): void {
    // A phonetic run is a reading aid, such as the kana above a Japanese name.
    if (parents.at(-1) === "t" && parents.at(-2) !== "rPh") this.#runs.at(-1)!.text += text;
  }

  /**
   * Returns the joined text. It is not struck out if any run says so, and is struck out if all runs
   * say so. Otherwise `isStruckOut` is left out, and the caller takes it from the cell's style.
   */
  toCell(): Cell {
    const text = unescapeText(this.#runs.map((run) => run.text).join(""));
    const written = this.#runs.filter((run) => run.text.trim() !== "");
    if (written.some((run) => run.isStruckOut === false)) return { text, isStruckOut: false };
    return written.every((run) => run.isStruckOut) ? { text, isStruckOut: true } : { text };
  }
}

/** Workbooks write characters that XML cannot hold as `_x000D_`. */
export const unescapeText = (text: string): string =>
  text.replace(/_x([\dA-Fa-f]{4})_/g, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );

/** The strings that cells refer to by index. */
export function readSharedStrings(archive: Archive, part: string): Cell[] {
  const strings: Cell[] = [];
  let current = new RichText();
  archive.visit(part, {
    open: (tag, attributes) => current.open(tag, attributes),
    text: (text, parents) => current.text(text, parents),
    close(tag) {
      if (tag !== "si") return;
      strings.push(current.toCell());
      current = new RichText();
    },
  });
  return strings;
}
