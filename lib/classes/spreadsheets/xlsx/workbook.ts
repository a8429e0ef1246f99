/**
 * Reads an .xlsx file: its list of sheets, the strings and styles that they share, and each sheet.
 */
import { Problem } from "@/lib/i18n/problem";
import type { StoredSheet, View } from "../grid";
import { maxSheets } from "../limits";
import { Archive, type Attributes, isTrue } from "./archive";
import { readSharedStrings } from "./strings";
import { readStyles } from "./styles";
import { readWorksheet } from "./worksheet";

/** Whether a file starts like a zip archive. */
export const isWorkbook = (bytes: Uint8Array): boolean =>
  bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3;

/** The sheets of an .xlsx file, with each cell's text as a spreadsheet program shows it. */
export function readWorkbook(bytes: Uint8Array, view: View): StoredSheet[] {
  const archive = new Archive(bytes);
  const main = archive.relationshipsOf("").find(({ type }) => type === "officeDocument");
  const workbookPart = main?.part ?? "xl/workbook.xml";
  const { sheets, activeTab, ...settings } = readOutline(archive, workbookPart);
  const related = archive.relationshipsOf(workbookPart);
  /** Some programs list a part that they do not write, or write one that they do not list. */
  function readList<T>(type: string, read: (archive: Archive, part: string) => T[]): T[] {
    const part = related.find((each) => each.type === type)?.part ?? `xl/${type}.xml`;
    return archive.has(part) ? read(archive, part) : [];
  }
  const context = {
    ...settings,
    strings: readList("sharedStrings", readSharedStrings),
    styles: readList("styles", readStyles),
  };
  return sheets.flatMap((sheet, index) => {
    // The attribute is usually `r:id`, but a file may choose another prefix.
    const id = Object.entries(sheet).find(([name]) => name.endsWith(":id"))?.[1];
    const { type, part } = related.find((each) => each.id === id) ?? {};
    // Charts and macros have tabs too.
    if (type !== "worksheet" || !part) return [];
    return {
      name: sheet.name ?? "",
      isHidden: (sheet.state ?? "visible") !== "visible",
      isActive: index === activeTab,
      table: readWorksheet(archive, part, context).toTable(view),
    };
  });
}

function readOutline(archive: Archive, part: string) {
  const sheets: Attributes[] = [];
  let activeTab: number | undefined;
  let countsFrom1904 = false;
  let recalculates = false;
  archive.visit(part, {
    open(tag, attributes) {
      if (tag === "sheet") sheets.push(attributes);
      else if (tag === "workbookView") activeTab ??= Number(attributes.activeTab ?? 0);
      else if (tag === "workbookPr") countsFrom1904 = isTrue(attributes.date1904);
      else if (tag === "calcPr") recalculates = isTrue(attributes.fullCalcOnLoad);
    },
  });
  if (sheets.length === 0) throw new Error(`${part} lists no sheets`);
  if (sheets.length > maxSheets) throw new Problem("roster-too-large");
  return { sheets, activeTab: activeTab ?? 0, countsFrom1904, recalculates };
}
