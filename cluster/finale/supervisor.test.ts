import { expect, it } from "vitest";
import { Supervisor } from "./supervisor";

it("finds a student's function by its name, and offers no other in its place", () => {
  const code = `() => (exports) => {
    exports.helper = function helper() {};
    exports.filter = function filter() {};
  }`;
  const supervisor = new Supervisor(
    { scheduler: [{ id: "fit", code, imports: {} }] },
    () => 0,
    () => false,
  );
  const evaluate = supervisor.replacements.scheduler![0]!.code as (exports: object) => void;
  evaluate({});

  const file = { lab: "scheduler", file: "fit.ts" };
  const find = (call: string) => supervisor.findFunction(file.lab, file.file, call);
  expect(find("filter")).toEqual({ ...file, call: "filter", line: 3 });
  expect(find("score")).toBeUndefined();
});
