import { expect, test } from "vitest";
import { splitMessage } from "./split-message";

test.each([
  ["n1 has two votes. n1's role", "n1's role:", "n1 has two votes."],
  ["The queue's length", "The queue's length:", ""],
  ['The result for "a. b"', 'The result for "a. b":', ""],
  ["Steps:\nadd(1)\nlen()", "len():", "Steps:\nadd(1)"],
  [
    "One node is full. It should be rejected",
    undefined,
    "One node is full. It should be rejected.",
  ],
  ["The pod was deleted twice.", undefined, "The pod was deleted twice."],
])("%s", (message, caption, prose) => {
  expect(splitMessage(message, "en")).toEqual({ caption, prose });
});

test("Chinese gets its own punctuation", () => {
  expect(splitMessage("n1 有两票。n1 的角色", "zh")).toEqual({
    caption: "n1 的角色：",
    prose: "n1 有两票。",
  });
  expect(splitMessage("节点已满，应被拒绝", "zh")).toEqual({ prose: "节点已满，应被拒绝。" });
});
