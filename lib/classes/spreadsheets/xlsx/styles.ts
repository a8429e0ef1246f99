/**
 * Reads the cell styles of an .xlsx file: their number formats, and whether the text is struck out.
 */
import { getFormatFromId } from "numfmt";
import { type Archive, isTrue } from "./archive";

export interface CellStyle {
  /** A number format, such as `00000000`. */
  readonly format: string;
  readonly isStruckOut: boolean;
}

export const defaultStyle: CellStyle = { format: "General", isStruckOut: false };

/**
 * Returns a built-in number format, which a file refers to only by its id. Excel shows the built-in
 * short date according to the computer's locale, so this uses yyyy-mm-dd for it.
 */
const builtInFormat = (id: number): string =>
  (getFormatFromId(id) || defaultStyle.format).replace("m/d/yyyy", "yyyy-mm-dd");

/** The styles that cells refer to by index. */
export function readStyles(archive: Archive, part: string): CellStyle[] {
  const formats = new Map<number, string>();
  const isFontStruckOut: boolean[] = [];
  const styles: { formatId: number; fontId: number }[] = [];
  archive.visit(part, {
    // `list` is the section of the file that the tag is in. Each `xf` in `cellXfs` is one style.
    open(tag, { numFmtId = "0", fontId = "0", formatCode, val = "1" }, [, list]) {
      if (list === "numFmts" && formatCode) formats.set(Number(numFmtId), formatCode);
      else if (list === "fonts" && tag === "font") isFontStruckOut.push(false);
      else if (list === "fonts" && tag === "strike")
        isFontStruckOut[isFontStruckOut.length - 1] = isTrue(val);
      else if (list === "cellXfs" && tag === "xf")
        styles.push({ formatId: Number(numFmtId), fontId: Number(fontId) });
    },
  });
  return styles.map(({ formatId, fontId }) => ({
    format: formats.get(formatId) ?? builtInFormat(formatId),
    isStruckOut: isFontStruckOut[fontId] ?? false,
  }));
}
