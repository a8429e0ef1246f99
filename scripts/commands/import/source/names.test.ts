import { expect, it } from "vitest";
import { byCharacterCodes, byNaturalOrder, claimId, idFrom, titleFromName } from "./names";

it.each([
  [["lecture-2", "Lecture 9", "lecture10"]],
  [["1.2 Locks", "1.10 Queues", "2 Paxos"]],
  [["第一章", "第二章 进程", "第3章", "第十章", "第十一章", "第二十章"]],
  [["1.md", "1.1.md", "1.2.md", "2.md", "2", "2.1.md"]],
  [["1 Pods.md", "1.1 Labels.md", "1.1.1 Keys.md", "Chapter 2 Services.md", "2-1 Names.md"]],
  [["第1章 容器.md", "1.1 镜像.md", "第2章 调度.md"]],
  [["lab1.md", "lab1-hints.md", "lab2.md"]],
  [["Part IV", "Part V", "Part IX", "Part X", "Part XI"]],
  [["实验一", "实验二", "实验三", "实验十"]],
  [["进程（上）", "进程（中）", "进程（下）"]],
])("sorts %j", (names) => {
  expect(names.toReversed().sort(byNaturalOrder)).toEqual(names);
});

it("sorts a chapter before its sections in a site's order too", () => {
  const names = ["1.md", "1.1.md", "2-pods.md", "2.1-labels.md", "lab.md", "lab-hints.md"];
  expect(names.toReversed().sort(byCharacterCodes)).toEqual(names);
});

it.each([
  ["01-CAP Theorem", "cap-theorem"],
  ["第二章 银行家算法", "yin-hang-jia-suan-fa"],
  ["Raft 一致性", "raft-yi-zhi-xing"],
  ["Peterson's Café", "petersons-cafe"],
  ["2PC", "lesson-2pc"],
  ["第十讲", "lesson-10"],
  ["🎉", "lesson"],
  ["word ".repeat(30), Array(9).fill("word").join("-")],
])("makes an id from %s", (name, id) => {
  expect(idFrom(name, "lesson")).toBe(id);
});

it("numbers an id that is taken, or that Windows forbids", () => {
  const taken = new Set(["locks"]);
  expect(["locks", "locks", "aux"].map((id) => claimId(taken, id))).toEqual([
    "locks-2",
    "locks-3",
    "aux-2",
  ]);
});

it("drops a number from a title only if it sorts the names", () => {
  expect(titleFromName("3 Phase Commit", ["3 Phase Commit.md", "Paxos.md"])).toBe("3 Phase Commit");
  expect(titleFromName("3-fair-queues", ["2-locks.md", "3-fair-queues.md"])).toBe("Fair queues");
});
