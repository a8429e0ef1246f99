import { expect, it } from "vitest";
import { gbk } from "@/tests/helpers/gbk";
import { workbook } from "@/tests/helpers/workbook";
import { parseRoster, type RosterChoices } from "./roster";
import { nameKey } from "../basics/person";

const read = (file: string | Buffer) =>
  parseRoster(Buffer.from(file)).rows.map((row) =>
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
  [
    "a role that repeats the only heading",
    "Student,Role\nAda,Student\nBo,Auditor",
    ["Ada|||", "Bo|||"],
  ],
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
  [
    "an HTML table saved as .xls",
    "<html><table><tr><td colspan=2>名单<tr><th>学号<th>姓名<tr><td>007<td><b>O&#39;Neil</b></table>",
    ["O'Neil||007|"],
  ],
  [
    "an HTML table with a hidden row, a hidden column and a script",
    `<table><tr><th style="display: none">ID number<th>ID<th>Name
     <tr><td style="display: none">9<td>1<td>Ada<script>x()</script>
     <tr hidden><td style="display: none">8<td>2<td>Bo</table>`,
    ["Ada||1|"],
  ],
  [
    "Excel's XML format with a hidden sheet, a hidden row and a comment",
    `<Workbook><Worksheet ss:Name="Old"><Table><Row><Cell>old@example.org</Cell></Row></Table>
     <WorksheetOptions><Visible>SheetHidden</Visible></WorksheetOptions></Worksheet>
     <Worksheet ss:Name="New"><Table><Row><Cell/><Cell>Name</Cell><Cell>ID</Cell></Row>
     <Row><Cell/><Cell><Data>Ada</Data><Comment><Data>Late</Data></Comment></Cell><Cell>1</Cell></Row>
     <Row ss:Hidden="1"><Cell/><Cell>Bo</Cell><Cell>2</Cell></Row></Table></Worksheet></Workbook>`,
    ["Ada||1|"],
  ],
  [
    "formulas' errors in a CSV file",
    "name,id,email\nAda,#REF!,a@example.org\n#NAME?,2,\nCy,3,#N/A",
    ["2: formula-error", "3: formula-error", "Cy||3|"],
  ],
  [
    "totals under the IDs",
    "section,last name,first name,id\nA,Sum,Mei,1\nTotal,,,30\n,合计,,31",
    ["Mei Sum||1|A", "3: unidentified", "4: unidentified"],
  ],
  [
    "a student above the header",
    "Ada,a@example.org\nname,email\nBo,b@example.org",
    ["1: above-header", "Bo|b@example.org||"],
  ],
  ["invisible characters", "name,id\n\u202eAda\u200b,1\n\u3164,2", ["Ada||1|", "2||2|"]],
  [
    "a workbook with a sheet for each section",
    workbook([
      {
        rows: [
          ["学号", "姓名"],
          [{ v: "202700010000000001" }, "赵敏"],
        ],
      },
      { rows: [] },
      {
        rows: [
          ["姓名", "学号"],
          ["钱进", { v: "20270002" }],
        ],
      },
    ]),
    ["赵敏||202700010000000001|", "钱进||20270002|"],
  ],
])("reads a roster: %s", (_source, file, rows) => expect(read(file)).toEqual(rows));

it("reports ignored columns that look like more students", () => {
  const { columns } = parseRoster(
    Buffer.from("学号,姓名,学院,旁听\n20270001,赵敏,理学院,周杰\n20270002,钱进,理学院,"),
  );
  expect(columns.map(({ lookalikes }) => lookalikes)).toEqual([0, 0, 0, 1]);
});

it("reads a very long line up to the last column that counts, and says so", () => {
  const roster = parseRoster(Buffer.from(`name,id${",x".repeat(100_000)}\nAda,1`));
  expect(roster).toMatchObject({ rows: [{ name: "Ada" }], extraColumns: 99_942 });
});

it("returns only whole characters, and little of a long cell", () => {
  const long = `x${"😀".repeat(5_000)}`;
  const [student, malformed] = parseRoster(
    Buffer.from(`name,id,section\nAda,1,${long}\n${long},2,`),
  ).rows;
  expect(student?.section).toBe(`x${"😀".repeat(39)}…`);
  expect(malformed).toMatchObject({ name: `x${"😀".repeat(39)}`, problem: "malformed" });
  const cutInHalf = parseRoster(Buffer.from(`name,id,section\nAda,1,${long.slice(1)}`));
  expect(cutInHalf.rows[0]?.section).toBe(`${"😀".repeat(39)}…`);
});

it.each([
  ["too many rows", `id\n${"20270001\n".repeat(10_001)}`, "10,000 rows"],
  ["NUL bytes", "name,id\nAda\0,1", "Save As"],
  ["half a character", Buffer.from("\ufeffname\nAda\ud800\n", "utf16le"), "Save As"],
  ["deeply nested HTML", `<table>${"<b>".repeat(5_000)}`, "Save As"],
])("refuses a file with %s", (_what, file, message) => expect(() => read(file)).toThrow(message));

it("lets the instructor say what the columns are", () => {
  const { rows } = parseRoster(Buffer.from("Lovelace,Ada"), {
    columns: ["familyName", "givenName"],
  });
  expect(rows).toMatchObject([{ name: "Ada Lovelace" }]);
});

it("says what to do about a damaged workbook or an empty sheet", () => {
  expect(() => read("PK\x03\x04\x14\0")).toThrow("Save As");
  expect(() => read("name,email\n,\n")).toThrow("no students");
});

it("recognizes a name in another order or without accents", () => {
  expect(nameKey("GARCÍA, José")).toBe(nameKey("garcia jose"));
  expect(nameKey("张 伟")).toBe(nameKey("张伟"));
  expect(nameKey("张伟")).not.toBe(nameKey("张薇"));
});

const names = (file: Buffer, choices: RosterChoices): string[] =>
  parseRoster(file, choices).rows.map(({ name }) => name);

it.each([
  ["学号,姓名\n1,付一诺\n2,韦宇轩\n3,姜浩然\n4,赵娟\n5,魏丽", "付一诺"],
  ["Name,Email\n刘宇轩,a@example.org\nAda Byron,b@example.org", "刘宇轩"],
])("reads %j in GBK for a Chinese instructor", (text, name) => {
  expect(names(gbk(text), { locale: "zh" })[0]).toBe(name);
});

it.each([
  ["zh", "Big5", "王小明", Buffer.from("a96da6570aa4fda470a9fa", "hex")],
  ["zh", "Windows-1252", "Müller", Buffer.from("Name\nMüller", "latin1")],
  // These bytes are valid UTF-8 too.
  ["zh", "GB18030", "郑伟", gbk("name,id\n郑伟,1")],
  ["en", "GB18030", "刘宇轩", gbk("Name,Email\n刘宇轩,a@example.org")],
  ["en", "Macintosh", "José", Buffer.from("Name\nJos\x8e", "latin1")],
] as const)("in %s, offers the reading in %s, which has %s", (locale, encoding, name, file) => {
  expect(parseRoster(file, { locale }).readings).toContainEqual({ encoding, sample: name });
  expect(names(file, { locale, encoding })).toEqual([name]);
});

it.each(["Name\nAda", "\ufeff姓名\n张伟"])("offers no choice of readings for %j", (text) => {
  expect(parseRoster(Buffer.from(text), { locale: "zh" }).readings).toEqual([]);
});
