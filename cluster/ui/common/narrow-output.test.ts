import { expect, it } from "vitest";
import { NarrowOutput, wrapCode } from "./narrow-output";

const mark = `\x1b]${wrapCode}\x07`;

const table = "NAME    READY   STATUS    RESTARTS\nweb-1   1/1     Running   0\n";

it("keeps the rows of a table, and notes how wide they are", () => {
  const output = new NarrowOutput();
  expect(output.fit(table, 12, true)).toBe(table);
  expect(output.tableColumns).toBe(34);
});

it("keeps a row whose first column is empty", () => {
  const labels = "Labels:      app=web\n             pod-template-hash=847659fd8c\n";
  expect(new NarrowOutput().fit(labels, 20, true)).toBe(labels);
});

it.each([
  ["between words", "the pod was not ready", `the pod was \n${mark}not ready`],
  ["with room for a row's last space", "the pod lost it", `the pod \n${mark}lost it`],
  ["with its indentation", "  the pod is ready", `  the pod \n  ${mark}is ready`],
  ["inside a long word", "a".repeat(15), `${"a".repeat(12)}\n${mark}aaa`],
  ["without counting colors", "\x1b[36mthe pod\x1b[0m is", "\x1b[36mthe pod\x1b[0m is"],
  ["before no Chinese punctuation", "这个容器没有，就绪", `这个容器没\n${mark}有，就绪`],
])("wraps a sentence %s", (_name, text, wrapped) => {
  const output = new NarrowOutput();
  expect(output.fit(text, 12, true)).toBe(wrapped);
  expect(output.tableColumns).toBe(0);
});

it("continues a line that an earlier piece of output began", () => {
  const output = new NarrowOutput();
  output.fit("first\nthe pod ", 12, true);
  expect(output.fit("was not", 12, true)).toBe(`was \n${mark}not`);
});
