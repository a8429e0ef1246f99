import { strToU8, zipSync } from "fflate";
import { expect, it } from "vitest";
import { gbk } from "@/tests/helpers/gbk";
import { parseRoster } from "./parse";
import { nameKey } from "./person";

const xml = (body: string) => strToU8(`<?xml version="1.0"?>${body}`);
/** A workbook with one sheet for each XML fragment of rows. */
function workbook(...sheets: string[]): Buffer {
  const each = (text: (n: number) => string) => sheets.map((_, at) => text(at + 1)).join("");
  const type = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
  return Buffer.from(
    zipSync({
      "xl/workbook.xml": xml(
        `<workbook xmlns:r="${type}"><sheets>${each((n) => `<sheet name="S${n}" sheetId="${n}" r:id="r${n}"/>`)}</sheets></workbook>`,
      ),
      "xl/_rels/workbook.xml.rels": xml(
        `<Relationships>${each((n) => `<Relationship Id="r${n}" Type="${type}/worksheet" Target="worksheets/sheet${n}.xml"/>`)}</Relationships>`,
      ),
      ...Object.fromEntries(
        sheets.map((rows, at) => [
          `xl/worksheets/sheet${at + 1}.xml`,
          xml(`<worksheet><sheetData>${rows}</sheetData></worksheet>`),
        ]),
      ),
    }),
  );
}
const cell = (at: string, value: string) =>
  /^\d+$/.test(value)
    ? `<c r="${at}"><v>${value}</v></c>`
    : `<c r="${at}" t="inlineStr"><is><t>${value}</t></is></c>`;
const sheet = (...rows: string[]) =>
  rows
    .map(
      (row, y) =>
        `<row r="${y + 1}">${row
          .split(",")
          .map((value, x) => cell(`${"ABC"[x]}${y + 1}`, value))
          .join("")}</row>`,
    )
    .join("");

const read = async (file: string | Buffer) =>
  (await parseRoster(Buffer.from(file))).rows.map((row) =>
    row.problem
      ? `${row.line}: ${row.problem}`
      : [row.name, row.email, row.studentNumber, row.section].join("|"),
  );

it.each<[string, string | Buffer, string[]]>([
  [
    "WPS on Chinese Windows",
    gbk(
      "2027 春, 学生名单;;;\r\n\r\n序号;班级;学 号;姓名\r\n1;一班;00123;张　伟\r\n;;;\r\n序号;班级;学 号;姓名\r\n2;二班;００１２４;欧阳娜\r\n合计;;;\r\n",
    ),
    ["张伟||00123|一班", "欧阳娜||00124|二班", "8: unidentified"],
  ],
  [
    "Excel's Unicode text",
    Buffer.from("\ufeff名\t姓\t邮箱\r\n伟\t张\tZW@example.org\r\n", "utf16le"),
    ["张伟|zw@example.org||"],
  ],
  [
    "Excel in Germany",
    Buffer.from("sep=;\nName;Vorname;E-Mail\nMüller;\x8aimon;m@example.org", "latin1"),
    ["Šimon Müller|m@example.org||"],
  ],
  [
    "Canvas",
    'Student,ID,SIS User ID,Section\n  Points Possible,,,\n"Lovelace, Ada",7,A1815,L01',
    ["2: unidentified", "Ada Lovelace||A1815|L01"],
  ],
  [
    "Moodle",
    '\ufeff"First name","Last name","ID number","Email address",Groups\nAda,Lovelace,"=""007""",a@example.org,B',
    ["Ada Lovelace|a@example.org|007|B"],
  ],
  [
    "no header",
    "a@example.org,Ada,Student\nb@example.org,Bo,Student",
    ["Ada|a@example.org||", "Bo|b@example.org||"],
  ],
  [
    "no header, and a role that reads like a heading",
    "20270001,赵敏,学生\n20270002,钱进,学生",
    ["赵敏||20270001|", "钱进||20270002|"],
  ],
  [
    "an HTML table with merged cells",
    "<table><tr><th>班级<th>姓名<th>备注<tr><td rowspan=2>一班<td>赵敏<td><tr><td>钱进<td>重修</table>",
    ["赵敏|||一班", "钱进|||一班"],
  ],
  [
    "Excel's XML format, which leaves out empty cells",
    '<Table><Row><Cell>班级</Cell><Cell>姓名</Cell><Cell>备注</Cell></Row><Row><Cell ss:Index="2">钱进</Cell><Cell>重修</Cell></Row></Table>',
    ["钱进|||"],
  ],
  [
    "two lists side by side, with headings that are spelled differently",
    "学号,姓名,学 号,姓 名\n20270001,赵敏,20270003,周杰",
    ["赵敏||20270001|", "周杰||20270003|"],
  ],
  ["a name in two languages", "姓名(中文),姓名(英文)\n赵敏,Min Zhao", ["赵敏|||"]],
  ["formatted numbers", "name;id\nAda;20,270,101.00", ["Ada||20270101|"]],
  ["a typed list", "张伟，20230001\n李娜，20230002", ["张伟||20230001|", "李娜||20230002|"]],
  [
    "addresses only",
    "a@example.org\n\nb@example.org\n",
    ["a|a@example.org||", "b|b@example.org||"],
  ],
  [
    "damaged rows",
    'name,id,email\nA,2.02301E+11,\nB,1,b@\nC,c,2,c@example.org\n"D,3,\nE,4,',
    ["2: rounded-number", "3: bad-email", "4: malformed", "5: malformed"],
  ],
  [
    "two lists side by side",
    "序号,学号,姓名,序号,学号,姓名,班级\n1,20270001,赵敏,3,20270003,周杰,一班\n2,20270002,钱进,4,,,一班",
    ["赵敏||20270001|一班", "周杰||20270003|一班", "钱进||20270002|一班"],
  ],
  [
    "two lists side by side, without a header",
    "20270001,赵敏,20270003,周杰\n20270002,钱进,20270004,孙俪",
    ["赵敏||20270001|", "周杰||20270003|", "钱进||20270002|", "孙俪||20270004|"],
  ],
  [
    "two lists with different headers",
    "name,email\nAda,a@example.org\n\nemail,name\nb@example.org,Bo",
    ["Ada|a@example.org||", "Bo|b@example.org||"],
  ],
  [
    "headings in two languages",
    "课程 ID,Name/姓名,学号 No.,班级 Class\n9,赵敏,20270001,软工1",
    ["赵敏||20270001|软工1"],
  ],
  ["Blackboard in Chinese", "姓氏,名字,用户名,学生 ID\n赵,敏,zm,20270001", ["赵敏||20270001|"]],
  [
    "Blackboard without IDs",
    "Last Name,First Name,Username,Student ID\nHopper,Grace,ghopper,",
    ["Grace Hopper||ghopper|"],
  ],
  [
    "Canvas analytics",
    "Student Name,Student ID,Student SIS ID\nGrace Hopper,7,1906",
    ["Grace Hopper||1906|"],
  ],
  [
    "Canvas without SIS IDs",
    'Student,ID,SIS User ID,SIS Login ID\n  Points Possible,,,\n"Hopper, Grace",7,,g@example.org',
    ["2: unidentified", "Grace Hopper|g@example.org||"],
  ],
  [
    "a long list of sections",
    `name,id,section\nGrace,1906,${"x".repeat(90)}`,
    [`Grace||1906|${"x".repeat(79)}…`],
  ],
  [
    "Brightspace",
    "OrgDefinedId,Last Name,First Name,End-of-Line Indicator\n#1906,Hopper,Grace,#",
    ["Grace Hopper||1906|"],
  ],
  [
    "two name columns without a header",
    "Hopper,Grace,g@example.org\nKay,Alan,k@example.org",
    ["Grace Hopper|g@example.org||", "Alan Kay|k@example.org||"],
  ],
  ["unknown headings", "姓名,手机,考生号\n赵敏,13800000001,20270001", ["赵敏||20270001|"]],
  ["Big5", Buffer.from("a96da6570aa4fda470a9fa0aa7f5a46aa4e5", "hex"), ["王小明|||", "李大文|||"]],
  [
    "an HTML table saved as .xls",
    "<html><table><tr><td colspan=2>名单<tr><th>学号<th>姓名<tr><td>007<td><b>O&#39;Neil</b></table>",
    ["O'Neil||007|"],
  ],
  [
    "a student above the header",
    "Ada,a@example.org\nname,email\nBo,b@example.org",
    ["1: above-header", "Bo|b@example.org||"],
  ],
  ["invisible characters", "name,id\n\u202eAda\u200b,1\n\u3164,2", ["Ada||1|", "2||2|"]],
  [
    "a workbook with a sheet for each section",
    workbook(
      sheet("学号,姓名", "202700010000000001,赵敏"),
      "",
      sheet("姓名,学号", "钱进,20270002"),
    ),
    ["赵敏||202700010000000001|", "钱进||20270002|"],
  ],
])("reads a roster: %s", async (_source, file, rows) => expect(await read(file)).toEqual(rows));

it("reports ignored columns that look like more students", async () => {
  const { columns } = await parseRoster(
    Buffer.from("学号,姓名,学院,旁听\n20270001,赵敏,理学院,周杰\n20270002,钱进,理学院,"),
  );
  expect(columns.map(({ lookalikes }) => lookalikes)).toEqual([0, 0, 0, 1]);
});

it.each([
  ["unpacks to too much", " ".repeat(31_000_000)],
  ["has a cell far away", `<row r="1048576">${cell("XFD1048576", "1")}</row>`],
])("refuses a workbook that %s", (_why, rows) =>
  expect(read(workbook(rows))).rejects.toThrow("10,000 rows"),
);

it("lets the instructor say what the columns are", async () => {
  const { rows } = await parseRoster(Buffer.from("Lovelace,Ada"), ["familyName", "givenName"]);
  expect(rows).toMatchObject([{ name: "Ada Lovelace" }]);
});

it("says what to do about a damaged workbook or an empty sheet", async () => {
  await expect(read("PK\x03\x04\x14\0")).rejects.toThrow("Save As");
  await expect(read("name,email\n,\n")).rejects.toThrow("no students");
});

it("recognizes a name in another order or without accents", () => {
  expect(nameKey("GARCÍA, José")).toBe(nameKey("garcia jose"));
  expect(nameKey("张 伟")).toBe(nameKey("张伟"));
  expect(nameKey("张伟")).not.toBe(nameKey("张薇"));
});
