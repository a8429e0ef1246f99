import { expect, test } from "vitest";
import { frozen, requireThis } from "./given";

test("frozen reaches into arrays, Maps and cycles", () => {
  const node = { taints: [{ key: "a" }], amounts: new Map([["cpu", { free: 1 }]]), self: {} };
  node.self = node;
  frozen(node);
  expect(() => (node.taints[0]!.key = "b")).toThrow(TypeError);
  expect(() => node.amounts.get("cpu")!.free--).toThrow(TypeError);
});

test("requireThis fails only a call that has lost its object", () => {
  const fail = (message: string | { en: string }) => {
    throw new Error(JSON.stringify(message));
  };
  const plugin = requireThis({ fail }, { name: "a", admit: (count: number) => count + 1 });
  const { admit } = plugin;
  expect([plugin.name, plugin.admit(1), admit.bind(plugin)(2)]).toEqual(["a", 2, 3]);
  expect(() => admit(1)).toThrow("`admit` was called without its object");
  expect(() => ({ admit }).admit(1)).toThrow("`admit` was called without its object");
});
