import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { engineMessage } from "./engine-message";
import { stopMessage } from "./stop-message";

function thrownBy(code: string): string {
  try {
    return `nothing but ${runInNewContext(`"use strict"; const a = {}; ${code}`)}`;
  } catch (error) {
    return String(error);
  }
}

it.each([
  ["a.b.name", "TypeError：无法读取 undefined 的属性“name”"],
  ["a.b.name = 1", "无法设置 undefined 的属性“name”"],
  ["a.b()", "a.b 不是函数"],
  ["new a.B()", "a.B 不是构造函数"],
  ["isReady()", "ReferenceError：isReady 未定义"],
  ["for (const b of a);", "a 无法遍历"],
  ["const [b] = undefined", "undefined 无法遍历"],
  ["const { items } = a.b", "解构出“items”"],
  ["Object.keys(a.b)", "这里需要对象"],
  ["b; let b", "b 还没有初始化"],
  ["a = 1", "请用 let 声明"],
  ["Object.freeze({ b: 1 }).b = 2", "“b”是只读的"],
  ["Array(-1)", "数组长度无效"],
  ["[].reduce(Math.max)", "初始值"],
])("says in Chinese what %s throws", (code, chinese) => {
  expect(engineMessage(thrownBy(code), "zh")).toContain(chinese);
});

it.each([
  ["cannot read property 'name' of undefined", "无法读取 undefined 的属性“name”"],
  ["cannot read property 'Symbol.iterator' of undefined", "要遍历的值是 undefined 或 null"],
  ['can\'t access property "name", a.b is undefined', "a.b 是 undefined，无法访问它的属性“name”"],
  ["undefined is not an object (evaluating 'x of this.a')", "要遍历的值是 undefined 或 null"],
  ["a.b is not a function. (In 'a.b()', 'a.b' is undefined)", "a.b 不是函数"],
])("knows the words of other engines: %s", (said, chinese) => {
  expect(engineMessage(`TypeError: ${said}`, "zh")).toBe(`TypeError：${chinese}`);
});

it("leaves English, and errors that a person wrote, as they are", () => {
  expect(engineMessage("TypeError: f is not a function", "en")).toBe(
    "TypeError: f is not a function",
  );
  expect(engineMessage("Error: web is not defined", "zh")).toBe("Error: web is not defined");
  expect(engineMessage("TypeError: no such pod", "zh")).toBe("TypeError: no such pod");
});

it("translates what stopped a run, be it the engine or the compiler", () => {
  expect(stopMessage({ message: thrownBy("isReady()") }, "zh")).toContain("isReady 未定义");
  expect(stopMessage({ message: "'}' expected." }, "zh")).toBe("这里缺少“}”。");
});
