/** Files of scores as people save them, from their bytes to the planned scores. */
import { expect, it } from "vitest";
import { gbk } from "@/tests/helpers/gbk";
import { type TestCell, workbook } from "@/tests/helpers/workbook";
import { escapeFormulas } from "../basics/formulas";
import type { MarkingSheet } from "../reports/marking-sheet";
import { findIdentity } from "../spreadsheets/identity";
import { parseScoreFile } from "../spreadsheets/scores";
import { planMarks } from "./mark-plan";

const students = [
  { id: "ada", name: "Ada Lovelace", studentNumber: "0027001", email: "ada@example.org" },
  { id: "wei", name: "张伟", studentNumber: "0027002", email: "wei@example.org" },
  { id: "na", name: "李娜", studentNumber: "0027003", email: "" },
  { id: "namesake", name: "李娜", studentNumber: "0027004", email: "" },
];
const single = [{ name: "Answers", points: 10 }];
const double = [
  { name: "Q1", points: 6 },
  { name: "Q2", points: 4 },
];

const parse = (file: string | Buffer, rubric = single, choices = {}) =>
  parseScoreFile(Buffer.from(file), { target: { title: "Paper", rubric }, ...choices });

function read(file: string | Buffer, rubric = single, choices = {}): string[] {
  const rows = students.map((student) => ({ student, cell: { version: 0, isEditable: true } }));
  const sheet = { column: { manual: { rubric } }, rows } as unknown as MarkingSheet;
  return planMarks(parse(file, rubric, choices).rows, sheet).map((row) => {
    if (!row.entry) return row.problem ?? row.change;
    const { hundredths, comment } = row.entry;
    return [row.student?.id, hundredths / 100, ...row.warnings, comment].join(" ").trim();
  });
}

it.each(["=1", "＝满分", "＋1", "－1 分", "＠Ada", "ok; ＝满分", "'quoted'"])(
  "reads the exported comment %s as it was written",
  (comment) => {
    const file = `Student ID,Score,Feedback comments\n0027001,8,${escapeFormulas(comment)}`;
    expect(read(file)).toEqual([`ada 8 ${comment}`]);
  },
);

it("reads a single comment in GBK in the encoding that the instructor picks", () => {
  const file = gbk("Student ID,Score,Feedback comments\n0027001,8,迟交");
  expect(read(file, single, { locale: "zh" })).toEqual(["ada 8 迟交"]);
  expect(read(file, single, { locale: "zh", encoding: "Big5" })).toEqual(["ada 8 喧蝠"]);
});

const header = ["Student ID", "Score"];
const filler = ",1".repeat(200);

it.each<[string, string | Buffer]>([
  ["pasted cells", "0027001\t8,5\r\n0027002\t0\r\n"],
  ["pasted names with commas", "Lovelace, Ada\t8,5\n张 伟\t0"],
  ["numbered rows", "1,ADA@example.org,8.5\n2,wei@example.org,0"],
  ["semicolons and lost zeros", "sep=;\nMatrikelnummer;Punkte\n27001;8,50\n27002;0,00"],
  [
    "GBK with a title",
    gbk("期中成绩单\n\n序号,学号,年级,成绩\n1,0027001,2,８．５\n2,0027002,2,0分"),
  ],
  ["UTF-16", Buffer.from("\ufeffName\tScore\r\nAda Lovelace\t8.5\r\n张伟\t0", "utf16le")],
  ["lists side by side", "学号,成绩,学号,成绩\n27001,8.5,27002,0"],
  ["a wide gradebook", `SID${filler},Paper\n27001${filler},8.5\n27002${filler},0`],
  [
    "Canvas",
    'Student,ID,SIS User ID,Quiz (4410),Paper (4411),Final Score\n    Points Possible,,,5.00,10.00,(read only)\n"Lovelace, Ada",27002,0027001,1.00,8.50,63\n张伟,88,0027002,2.00,0.00,13',
  ],
  [
    "Moodle",
    "First name,Last name,ID number,Email address,Assignment: Paper (Real),Course total (Real)\nAda,Lovelace,,ada@example.org,8.50,9\n伟,张,,wei@example.org,0.00,3",
  ],
  [
    "Gradescope",
    "Name,SID,Total Score,Max Points,1: Q1 (6.0 pts)\nAda Lovelace,27001,8.5,10.0,6\n张伟,27002,0.0,10.0,0",
  ],
  [
    "formats that round a score and hide a zero",
    workbook([
      {
        rows: [
          header,
          [{ v: "27001" }, { v: "8.5", format: "0" }],
          ["27002", { v: "0", format: "0;-0;" }],
        ],
      },
    ]),
  ],
  [
    "sheets with their columns in another order",
    workbook([
      {
        rows: [
          [...header, "Year"],
          ["27001", "8.5", "2"],
        ],
      },
      {
        rows: [
          ["Student ID", "Year", "Score"],
          ["27002", "2", "0"],
        ],
      },
    ]),
  ],
  [
    "a second list in another order",
    "Student ID,Score,Year\n27001,8.5,2\n\nStudent ID,Year,Score\n27002,2,0",
  ],
])("reads %s", (_name, file) => {
  expect(read(file)).toEqual(["ada 8.5", "wei 0"]);
});

it.each<[TestCell, string]>([
  ["85 %", "ada 8.5"],
  [{ v: "0.85", format: "0%" }, "ada 8.5"],
  [{ v: "0.855", format: "0%" }, "ada 8.55"],
  ["8.5 / 10", "ada 8.5"],
  ["8.075", "ada 8.08"],
  ["", "blank"],
  ["-", "blank"],
  ["8/20", "other-maximum"],
  ["85", "out-of-range"],
  ["-1", "out-of-range"],
  ["101%", "out-of-range"],
  ["absent", "not-a-number"],
  ["缺考", "not-a-number"],
  ["7+1", "not-a-number"],
  [{ v: "0.5", format: "?/10" }, "not-a-number"],
  ["8½", "not-a-number"],
  [{ v: "46244", format: "m/d" }, "not-a-number"],
  [{ v: "46150", format: "d.m" }, "not-a-number"],
  [{ t: "e", v: "#REF!" }, "formula-error"],
  [{ f: "SUM(C2:D2)" }, "not-calculated"],
])("reads the cell %j as %s", (cell, expected) => {
  expect(read(workbook([{ rows: [header, ["27001", cell]] }]))).toEqual([expected]);
});

it.each([
  ["Bob,27999,5,", "unknown"],
  ["李娜,,5,", "ambiguous"],
  ["李娜,27004,5,", "namesake 5"],
  ["Ada Lovelace,27002,5,", "mismatch"],
  ["Ada Lovelace,27999,5,", "mismatch"],
  ["Wei Zhang,27002,5,", "wei 5 other-name"],
  [",2.7E+04,5,", "rounded-number"],
  ["张伟,,5,\n,27002,6,", "repeated,repeated"],
  ["张伟,27002,8,5", "malformed"],
  ["张伟,27002,8,5,", "malformed"],
  ["张伟,27002,8,思路清楚，继续努力！", "wei 8 思路清楚，继续努力！"],
  [`张伟,27002,8,${"好".repeat(501)}`, "long-comment"],
])("plans row %#", (row, expected) => {
  expect(read(`Name,Student ID,Score,Feedback\n${row}`).join()).toBe(expected);
});

it("reads each criterion by its heading, or else the total", () => {
  const file = "SID,2: Q2 (4.0 pts),Q1 /6\n27001,3,5.5\n27002,5,1\n27003,,1";
  expect(read(file, double)).toEqual(["ada 8.5", "out-of-range", "incomplete"]);
  expect(read("SID,Paper,\n,Q1,Q2\n27001,5.5,3", double)).toEqual(["ada 8.5"]);
  expect(read("SID,Paper\n27001,8.5", double)).toEqual(["ada 8.5"]);
});

it.each(["SID,Quiz 1,Quiz 2,Notes\n27001,1,2,Cheated?", "SID,Score,Score\n27001,1,2", "27001,8,5"])(
  "proposes no column of %j",
  (file) => {
    expect(parse(file).mapping).toEqual({ scores: [null], comment: null });
  },
);

it.each([
  ["SID,Paper (20)\n27001,8", 20],
  ["学号,成绩（满分 100 分）\n27001,8", 100],
  ["SID,Score (%)\n27001,8", 100],
  ["SID,Paper (30%)\n27001,8", undefined],
  ["Student,Paper (441)\nPoints Possible,20\n张伟,8", 20],
  ["SID,Total Score,Max Points\n27001,8,20.0", 20],
])("finds the maximum that %j states", (file, maximum) => {
  expect(parse(file).columns[0]?.maximum).toBe(maximum);
});

it("refuses scores without students", () => {
  expect(parse("8\n9")).toMatchObject({ rows: [], columns: [{ sample: "8 | 9" }] });
});

it("skips a second list that has another layout or maximum", () => {
  const headless = workbook([{ rows: [["27001", "8"]] }, { rows: [["27002", "3", "4", "7"]] }]);
  expect(read(headless)).toEqual(["ada 8", "no-column"]);
  const rescaled = workbook([
    { rows: [header, ["Points possible", "10"], ["27001", "8"]] },
    { rows: [header, ["Points possible", "5"], ["27002", "4"]] },
  ]);
  expect(read(rescaled)).toEqual(["ada 8", "other-maximum"]);
});

it.each([
  ["10", single, "wei 4"],
  ["10", double, "wei 4"],
  ["5", single, "other-maximum"],
])("compares a maximum of %s on the second sheet alone with the rubric", (points, rubric, row) => {
  const file = workbook([
    { rows: [header, ["27001", "8"]] },
    { rows: [header, ["Points possible", points], ["27002", "4"]] },
  ]);
  expect(read(file, rubric)).toEqual(["ada 8", row]);
});

it.each<[string, string | Buffer]>([
  ["tabs", "SID\tScore\tFeedback\n27001\t8\t5"],
  ["semicolons", "SID;Score;Feedback\n27001;8;5"],
  [
    "a workbook",
    workbook([
      {
        rows: [
          [...header, "Feedback"],
          ["27001", "8", "5"],
        ],
      },
    ]),
  ],
])("reads a number after the score as its comment, with %s", (_name, file) => {
  expect(read(file)).toEqual(["ada 8 5"]);
});

it("tells repeated headings apart by the heading above them", () => {
  expect(read("SID,Quiz,,Paper,\n,Q1,Q2,Q1,Q2\n27001,1,1,5.5,3", double)).toEqual(["ada 8.5"]);
});

it("offers text after pasted scores as a comment, and does not take it for a name", () => {
  expect(parse("27001\t8\tGood work").columns).toMatchObject([{ index: 1 }, { index: 2 }]);
});

it.each([
  [
    "Canvas's own IDs",
    'Student,ID,SIS Login ID,Paper (4411)\n    Points Possible,,,10.00\n"Lovelace, Ada",90001,ada,8.5\n张伟,90002,wei,0',
    { name: 0 },
  ],
  [
    "Moodle's participant numbers",
    "Identifier,Full name,Grade\nParticipant 71,Ada Lovelace,8.5\nParticipant 72,张伟,0",
    { name: 1 },
  ],
  [
    "IDs under an unknown heading",
    "ID,Kennung,Score\n5001,27001,8.5\n5002,27002,0",
    { studentNumber: 1 },
  ],
  ["lists side by side", "ID,Name,Score,ID,Name,Score\n1,Ada Lovelace,8.5,2,张伟,0", { name: 1 }],
  [
    "a second list in another order",
    "ID,Name,Score\n5001,Ada Lovelace,8.5\n姓名,Score,ID\n张伟,0,5002",
    { name: 1 },
  ],
])("finds the students by the chosen columns, in a file with %s", (_name, file, chosen) => {
  const identity = { ...findIdentity([]), ...chosen };
  expect(read(file)).not.toContain("ada 8.5");
  expect(read(file, single, { identity })).toEqual(["ada 8.5", "wei 0"]);
});

it("ignores a chosen column that the file does not have", () => {
  const identity = { ...findIdentity([]), name: 500 };
  expect(parse("Name,Score\nAda,1", single, { identity }).rows).toEqual([]);
});
