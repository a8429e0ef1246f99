import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { labsInOrder } from "./order";

it("reads a course in UTF-16 and with no-break spaces, as the content check does", () => {
  const root = mkdtempSync(path.join(tmpdir(), "order-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(path.join(root, "content"));
  const course = "\ufeffmodules:\r\n\u00a0 - lessons:\r\n      - labs: [queue, informer]\r\n";
  writeFileSync(path.join(root, "content", "course.yaml"), course);
  expect(labsInOrder(root)).toEqual(["queue", "informer"]);
});
