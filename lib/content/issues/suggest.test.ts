import { expect, it } from "vitest";
import { closestId } from "./suggest";

it.each([
  ["ectd", "etcd"],
  ["qeue", "queue"],
  ["infromre", "informer"],
  ["raft", "raft-log"],
  ["rbac", undefined],
  ["etcd", undefined],
])("for %s, suggests %s", (typed, meant) => {
  expect(closestId(typed, ["etcd", "queue", "informer", "raft-log"])).toBe(meant);
});
