import { EventEmitter } from "node:events";
import { expect, it } from "vitest";
import { printRejections } from "./rejections";

it("prints a repeated error once, and prevents Node's warning about a late handler", () => {
  const source = new EventEmitter();
  const printed: string[] = [];
  printRejections(source, (text) => printed.push(text));

  for (const text of ["typo", "typo", "other"]) source.emit("unhandledRejection", new Error(text));
  expect(printed.map((text) => text.split("\n")[0])).toEqual(["Error: typo", "Error: other"]);
  expect(source.emit("rejectionHandled")).toBe(true);
});
