import { readdirSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { mirror, type Tree } from "./mirror";

const createTree = (...names: string[]): Tree => new Map(names.map((name) => [name, Buffer.of()]));

test("a deleted folder leaves no empty copy, and files that were never mirrored stay", () => {
  const { root } = temporaryProject({ "labs/c/built.js": "" });
  mirror(root, createTree("labs/a/instructions/en.mdx", "labs/b/starter/b.ts", "labs/c/lab.ts"));
  mirror(root, createTree("labs/a/README.md"));

  const left = readdirSync(path.join(root, "labs"), { recursive: true }).sort();
  expect(left).toEqual(["a", "a/README.md", "c", "c/built.js"].map(path.normalize));
});
