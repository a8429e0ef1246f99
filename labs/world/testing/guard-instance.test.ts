import { expect, test } from "vitest";
import { wrapped } from "../wrapped";
import { guardInstance } from "./guard-instance";

class Counter {
  #count = 0;

  async add(amount: number): Promise<number> {
    return (this.#count += amount);
  }
}

test("guardInstance fails a call without its object, although a proxy has bound the method", async () => {
  const fail = (message: string | { en: string }) => {
    throw new Error(JSON.stringify(message));
  };
  const bound = wrapped(new (class extends Counter {})(), (_call, _args, run) => run());
  const counter = guardInstance({ fail }, bound);
  expect(await counter.add(2)).toBe(2);
  expect(await counter.add.bind(counter)(3)).toBe(5);
  expect(() => counter.add.call(undefined, 1)).toThrow("`add` was called without its object");
});
