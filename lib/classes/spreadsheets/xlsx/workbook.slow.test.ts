import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { type TestCell, type TestSheet, workbook } from "@/tests/helpers/workbook";
import { parseRoster, type RosterChoices } from "../roster";

const read = (file: Buffer, choices?: RosterChoices) =>
  parseRoster(file, choices).rows.map(({ line, problem, name, email, studentNumber, section }) =>
    problem ? `${line}: ${problem}` : [name, email, studentNumber, section].join("|"),
  );

const header = ["Name", "Student ID", "Section"];
const list = { name: "Spring", rows: [header, ["Ada", "20270001", "L01"]] };
const ada = "Ada||20270001|L01";

describe("a workbook saved by LibreOffice 7.4", () => {
  const file = readFileSync(new URL("../__fixtures__/libreoffice.xlsx", import.meta.url));

  it("is read as LibreOffice shows it, and says what it leaves out", () => {
    expect(read(file)).toEqual([
      "Mira Okafor|mira@example.org|00041207|L01",
      "Tomas Lindqvist|tomas@example.org|202701010001|L01",
      "赵敏||202701010002|L01",
      "Yuna Seo||S0007|Mar 2027",
      "9: formula-error",
      "10: struck-out",
      "11: rounded-number",
    ]);
    expect(parseRoster(file)).toMatchObject({
      hiddenRows: 2,
      hiddenColumns: 1,
      sheets: [
        { name: "Spring", isHidden: false, isRead: true },
        { name: "Autumn", isHidden: true, isRead: false },
        { name: "Notes", isHidden: false, isRead: false },
      ],
    });
  });

  it("gives the hidden sheet, rows and columns on request", () => {
    expect(read(file, { sheets: [1] })).toEqual(["Pavel Ostrov||20250007|"]);
    expect(read(file, { includeHidden: true }).slice(3, 5)).toEqual([
      "Hana Hidden||904|L02",
      "Finn Filtered||905|L02",
    ]);
  });
});

describe("a cell", () => {
  const strings = [
    "<r><t>2027</t></r><r><rPr><b/></rPr><t>0001</t></r>",
    '<t>20270001</t><rPh sb="0" eb="1"><t>ニ</t></rPh>',
    "<r><rPr><strike/></rPr><t>20270001</t></r>",
  ];

  it.each<[TestCell, string]>([
    [{ v: "2.0231001E7" }, "20231001"],
    [{ v: "2.02701010001E+11" }, "202701010001"],
    [{ v: "20231001.0", format: 49 }, "20231001"],
    [{ v: "20231001.000000004" }, "20231001"],
    [{ v: "20231001", format: 11 }, "20231001"],
    [{ v: "20231001", format: 4 }, "20231001"],
    [{ v: "20231001", format: "0_);[Red]\\(0\\)" }, "20231001"],
    [{ v: "20231001", format: '"unclosed' }, "20231001"],
    [{ v: "20231001", format: 200 }, "20231001"],
    [{ v: "41207", format: "00000000" }, "00041207"],
    [{ v: "41207", format: "000\\-0000" }, "004-1207"],
    [{ v: "41207", format: '"S"General' }, "S41207"],
    [{ v: "2.027000100000001E15" }, "2027000100000001"],
    [{ v: "2027000100000000", format: 1 }, "rounded-number"],
    [{ v: "1.1010119900307699E+17", format: 1 }, "rounded-number"],
    [{ t: "str", v: "41207", format: "00000000" }, "41207"],
    [{ t: "str", v: "41207", format: '"S"@' }, "S41207"],
    [{ v: "41207", format: ";;;" }, "unidentified"],
    [{ t: "s", v: "0" }, "20270001"],
    [{ t: "s", v: "1" }, "20270001"],
    [{ t: "s", v: "2" }, "struck-out"],
    [{ t: "inlineStr", xml: `<is>${strings[1]}</is>` }, "20270001"],
    ["<![CDATA[2027]]>&#48;001_x000D__xD800_", "20270001"],
    [{ f: "B1+1", v: "7", format: "000" }, "007"],
    [{ f: "B1+1" }, "not-calculated"],
    [{ f: '"007"' }, "007"],
    [{ t: "e", f: "A0", v: "#REF!" }, "formula-error"],
  ])("stored as %j gives the ID %s", (cell, id) => {
    const { rows } = parseRoster(workbook([{ rows: [header, ["Ada", cell]] }], { strings }), {
      columns: ["name", "studentNumber"],
    });
    expect(rows.map((row) => row.problem ?? row.studentNumber)).toEqual([id]);
  });

  it.each<[TestCell, string, string]>([
    [{ v: "46447", format: 14 }, "", "2027-03-01"],
    [{ v: "44985", format: 14 }, '<workbookPr date1904="1"/>', "2027-03-01"],
    [{ v: "46447", format: 'm"月"d"日"' }, "", "3月1日"],
    [{ t: "d", v: "2027-03-01T00:00:00Z", format: 16 }, "", "1-Mar"],
    [{ v: "0.375", format: 20 }, "", "9:00"],
    [{ v: "1.1000000000000001" }, "", "1.1"],
    [{ v: "1", format: '00"班"' }, "", "01班"],
    [{ t: "b", v: "1" }, "", "TRUE"],
    [{ t: "str", f: 'IF(1,"")', v: "" }, "", ""],
    [{ f: "A1", v: "0" }, '<calcPr fullCalcOnLoad="1"/>', "not-calculated"],
  ])("stored as %j %s gives the section %s", (cell, settings, section) => {
    const { rows } = parseRoster(workbook([{ rows: [header, ["Ada", "1", cell]] }], { settings }));
    expect(rows.map((row) => row.problem ?? row.section)).toEqual([section]);
  });
});

describe("a sheet", () => {
  const merge = (...ranges: string[]) =>
    `<mergeCells>${ranges.map((ref) => `<mergeCell ref="${ref}"/>`).join("")}</mergeCells>`;
  const inline = (text: string, position = "") =>
    `<c ${position && `r="${position}"`} t="inlineStr"><is><t>${text}</t></is></c>`;

  it.each<[string, TestSheet, string[]]>([
    [
      "a merged cell that starts in a hidden row",
      { rows: [...list.rows, ["Bo", "2"]], hiddenRows: [2], after: merge("C2:C1048576") },
      ["Bo||2|L01"],
    ],
    [
      "a header of two rows",
      {
        rows: [
          ["Student ID", "Name"],
          ["", "First", "Last"],
          ["1", "Ada", "King"],
        ],
        after: merge("A1:A2", "B1:C1"),
      },
      ["Ada King||1|"],
    ],
    [
      "a row without height and a column without width",
      {
        rows: [...list.rows, `<row ht="0" customHeight="1">${inline("Bo")}${inline("2")}</row>`],
        before: '<cols><col min="3" max="16384" width="0"/></cols>',
      },
      ["Ada||20270001|"],
    ],
    [
      "zeros that it does not show",
      {
        rows: [header, ["Ada", "1", { f: "Z9", v: "0" }]],
        before: '<sheetViews><sheetView showZeros="0"/></sheetViews>',
      },
      ["Ada||1|"],
    ],
    [
      "its list in the far corner",
      {
        rows: [
          `<row r="1048575">${inline("Name", "XFC1048575")}${inline("ID")}</row>`,
          `<row>${inline("Ada", "XFC1048576")}${inline("1")}</row>`,
        ],
      },
      ["Ada||1|"],
    ],
  ])("with %s", (_what, sheet, rows) => expect(read(workbook([sheet]))).toEqual(rows));

  it("is found under namespace prefixes and part names in another case", () => {
    const edit = (parts: Record<string, string>) =>
      Object.fromEntries(
        Object.entries(parts).map(([name, xml]) => [
          name.toUpperCase(),
          xml.replace(/<(\/?)/g, "<$1x:").replace('Target="', 'Target="/xl/'),
        ]),
      );
    expect(read(workbook([list], { edit }))).toEqual([ada]);
  });
});

describe("of several sheets", () => {
  const names = (...rows: string[]) => ({ rows: rows.map((name) => [name]) });
  const lastYear = { rows: [header, ["Ada", "20270001", "L09"]] };

  it.each<[string, TestSheet[], string[]]>([
    ["notes add nobody", [names("Exported today", "Keep the headings"), list], [ada]],
    ["a contact adds nobody", [list, { rows: [["Questions", "office@example.org"]] }], [ada]],
    ["a list of names beside one with IDs adds nobody", [list, names("Name", "Bo")], [ada]],
    ["a hidden one adds nobody", [{ ...lastYear, state: "veryHidden" }, list], [ada]],
    [
      "one without a header continues the list",
      [list, { rows: [["Bo", "20270002"]] }],
      [ada, "Bo||20270002|"],
    ],
    [
      "each list of names is read",
      [names("Name", "Bo"), names("Notes"), names("Name", "Cy")],
      ["Bo|||", "Cy|||"],
    ],
    [
      "a long one that is not read does no harm",
      [list, names(...Array<string>(20_001).fill("x"))],
      [ada],
    ],
  ])("%s", (_what, sheets, rows) => expect(read(workbook(sheets))).toEqual(rows));

  it("the one that the workbook opens on comes first, or alone if none has a header", () => {
    const settings = '<bookViews><workbookView activeTab="1"/></bookViews>';
    expect(read(workbook([lastYear, list], { settings }))[0]).toBe(ada);
    expect(read(workbook([names("Notes"), names("Bo")], { settings }))).toEqual(["Bo|||"]);
  });

  it("none is read if only a hidden one has content, but it can be chosen", () => {
    const file = workbook([{ rows: [] }, { ...list, state: "hidden" }]);
    expect(parseRoster(file)).toMatchObject({ rows: [], sheets: [{ isRead: false }] });
    expect(read(file, { sheets: [0] })).toEqual([ada]);
  });
});

describe("a workbook is refused if it", () => {
  const sheetPart = "xl/worksheets/sheet0.xml";
  const edited = (change: (xml: string) => string) =>
    workbook([list], { edit: (parts) => ({ ...parts, [sheetPart]: change(parts[sheetPart]!) }) });
  /** Changes the size that the archive's directory gives for the sheet. */
  function claiming(size: number): Buffer {
    const file = workbook([list]);
    file.writeUInt32LE(size, file.indexOf("PK\x01\x02") + 24);
    return file;
  }

  it.each([
    ["unpacks to too much", () => edited((xml) => xml + " ".repeat(31_000_000)), "10,000 rows"],
    ["unpacks to more than it says", () => claiming(100), "Save As"],
    [
      "has more columns than a spreadsheet",
      () => workbook([{ rows: [`<row>${"<c/>".repeat(16_385)}</row>`] }]),
      "10,000 rows",
    ],
    ["has too many sheets", () => workbook(Array<TestSheet>(201).fill(list)), "10,000 rows"],
    ["is cut off in a sheet", () => edited((xml) => xml.slice(0, -25)), "Save As"],
    [
      "is nested too deeply",
      () => edited((xml) => `${"<a>".repeat(2_000)}${xml}${"</a>".repeat(2_000)}`),
      "Save As",
    ],
    ["names a string that it lacks", () => workbook([{ rows: [[{ t: "s", v: "9" }]] }]), "Save As"],
  ])("%s", (_why, file, message) => expect(() => read(file())).toThrow(message));
});
