import { expect, it } from "vitest";
import { isRightAnswer, isSameAnswer } from "./marking";
import { readAnswer, readNumberKey } from "./numeric-answer";
import { toText } from "./text";

const read = (typed: string, unit?: string) => readAnswer(typed, unit ? toText(unit) : undefined);

it.each<[number, string[]]>([
  [
    1500,
    ["1500", " 1500 ", "1 500", "1\u202f500", "1'500", "1_500", "1,500.0", "1.500,0", "1500."],
  ],
  [1500, ["1.5e3", "1.5E+3", "1,5e3", "15 e 2", "1.5×10^3", "1.5 x 10³", "1.5*10**3", "3000/2"]],
  [
    1500,
    ["１５００", "１．５ｅ３", "1500。", "1.5千", "0.15万", "=1500", "≈ 1500", "约1500", "+1500"],
  ],
  [
    0.25,
    ["1/4", "1 / 4", "１／４", "¼", "1⁄4", ".25", "0,25", "0。25", "25e-2", "2.5×10⁻¹", "0,250"],
  ],
  [1.5, ["1 1/2", "1½", "1.500", "1,5", "1，5"]],
  [-2.5, ["-2.5", "−2.5", "– 2.5", "－２．５", "负2.5", "-5/2", "-2 1/2"]],
  [1_000_000, ["1,000,000", "1.000.000", "10^6", "10⁶", "10^(6)", "100万", "0.01亿"]],
  [3.141592, ["3.141 592"]],
  [6.02e23, ["6.02×10^23"]],
  [0, ["0", "-0", "0/5", "00"]],
])("reads %d from %j", (value, forms) => {
  for (const typed of forms) expect(read(typed), typed).toEqual({ value });
});

it.each<[string, number, string[]]>([
  ["ms", 80, ["80", "80ms", "80 ms", "８０ｍｓ", "80毫秒", "80 milliseconds", "8e1 ms."]],
  ["秒", 28, ["28秒", "28 s", "28 secs", "28 Seconds"]],
  ["Hz", 440, ["440赫兹", "440 hertz"]],
  ["厘米", 3, ["3 cm"]],
  ["µs", 5, ["5 μs", "5us"]],
  ["MB", 47, ["47MB", "47 mb"]],
  ["pages", 1, ["1 page", "1 pages"]],
  ["m/s²", 9.8, ["9.8 m/s^2", "9.8m/s²", "49/5 m/s²", "9.8 m/s2", "9.8米/秒²"]],
  ["eV", 5, ["5eV"]],
  ["%", 25, ["25", "25%", "25 ％"]],
  ["$", -5, ["-$5", "$-5", "-5 $"]],
  ["°C", 20, ["20℃", "20 C", "20°", "20 degrees", "20度", "20摄氏度"]],
  ["µF", 33.9, ["33.9uF", "33.9 μF"]],
  ["kΩ", 4.7, ["4.7 kohm", "4.7 kOhm", "4.7千欧"]],
  ["m", 12_450, ["12450 meters", "1.245万米"]],
  ["万元", 3, ["3万元"]],
  ["1/s", 21, ["21", "21 1/s", "21/s", "21 /s"]],
])("takes the unit %s off %d", (unit, value, forms) => {
  for (const typed of forms) expect(read(typed, unit), typed).toEqual({ value });
});

it.each([
  ["1,500", [1500, 1.5]],
  ["１，５００", [1500, 1.5]],
  ["-1,500e3", [-1_500_000, -1500]],
  ["1,500/3", [500, 0.5]],
  ["1,5000", [15_000, 1.5]],
  ["25%", [25, 0.25]],
])("asks what %s means", (typed, readings) => {
  expect(read(typed)).toEqual({ problem: { kind: "ambiguous", readings } });
});

it.each<[string | undefined, string[]]>([
  [undefined, ["1 5", "1, 500", "1,5,0", "1.2.3", "5²", "2^10", "1+1", "3-4", "--5", "0x10"]],
  [undefined, ["1/0", "0/0", "1/2/3", "1e999", "1e-999", "NaN", "Infinity", "e3", "-", "五", "5k"]],
  [undefined, ["5 ms", "1 or 2", "1:30"]],
  ["ms", ["5 s", "5 m", "5秒", "ms", "5 ms ms", "5%"]],
  ["m", ["5 mm", "5 ms", "5 km", "5厘米"]],
  ["Mb", ["5 MB"]],
  ["万元", ["3万"]],
  ["100 km", ["2100 km"]],
])("with the unit %s, never guesses at %j", (unit, forms) => {
  for (const typed of forms)
    expect(read(typed, unit), typed).toEqual({ problem: { kind: "unreadable" } });
});

it.each([
  ["0.3", 0.1, "0.4", true],
  ["0.3", 0.1, "0.2", true],
  ["0.3", 0.1, "0.4001", false],
  ["1.6e-19", 0, "3.2e-19", false],
  ["281474976710656", 0, "281474976710657", false],
  ["0", 0, "", false],
  ["1500", 0, "1,500", false],
  ["1.5", 0, "1,500", false],
])("marks against %s ± %d that %j is right: %s", (answer, tolerance, typed, isRight) => {
  expect(isRightAnswer({ answer, number: { tolerance } }, typed)).toBe(isRight);
});

it("reads a tolerance as a number or as a percentage of the answer", () => {
  const readKey = (tolerance: string, unit = "ms") =>
    readNumberKey({ answer: "-50", tolerance }, toText(unit));
  expect(readKey("2%")).toEqual({ answer: -50, tolerance: 1 });
  expect(readKey("± 2 ms")).toEqual({ answer: -50, tolerance: 2 });
  for (const refused of ["-1", "1,500", "a bit"]) expect(readKey(refused)).toBe("tolerance");
});

it("refuses a percentage as the tolerance of a percentage, because it has two meanings", () => {
  const readKey = (tolerance: string) => readNumberKey({ answer: "0.4%", tolerance }, toText("%"));
  for (const refused of ["1%", "± 1 ％", "1 percent"])
    expect(readKey(refused)).toBe("ambiguous-tolerance");
  expect(readKey("0.004")).toEqual({ answer: 0.4, tolerance: 0.004 });
  expect(readKey("0%")).toEqual({ answer: 0.4, tolerance: 0 });
});

it("refuses an exact key that cannot be told from its neighbors", () => {
  const readKey = (answer: string, tolerance?: string) =>
    readNumberKey({ answer, tolerance }, undefined);
  expect(readKey("18446744073709551615")).toBe("too-many-digits");
  expect(readKey("18446744073709551615", "1%")).toMatchObject({ answer: 2 ** 64 });
  expect(readKey("9007199254740991")).toMatchObject({ answer: 2 ** 53 - 1 });
  expect(readKey("6.02e23")).toMatchObject({ answer: 6.02e23 });
});

it.each([
  ["0.5", "1/2 ms", true],
  ["5", "５.0 ", true],
  ["5", "5.01", false],
  ["1,500", "1500", false],
  ["five", "six", false],
  ["", "0", false],
])("whether %j and %j are the same answer: %s", (a, b, isSame) => {
  expect(isSameAnswer({ number: { unit: toText("ms") } }, a, b)).toBe(isSame);
});
