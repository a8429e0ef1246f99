import { afterAll, expect, it } from "vitest";
import { buildFixture } from "../__fixtures__/grading";

const tiny = await buildFixture("tiny");
afterAll(() => tiny.remove());

/** Grades the reference with more code in `next`, from line 18 on. */
function gradeWith(code: string) {
  const source = tiny.solution["counter.ts"]!.replace("return this.count;", `${code}\n$&`);
  return tiny.grade({ "counter.ts": source });
}

it.each([
  "const first = this.items[0].name;",
  "const { name } = this.items;",
  "return this.items.length;",
  "if (this.items.length) return 0;",
  "while (this.items.length) break;",
  "for (const item of this.items) break;",
  "switch (this.items.length) {}",
])("names the line of an error in `%s`, and not an earlier one", async (statement) => {
  const { tests } = await gradeWith(statement);
  expect(tests[0]?.failure?.at).toMatchObject({ file: "counter.ts", line: 18 });
});

it("spends no fuel on the statements' positions", async () => {
  const loop = (body: string) => gradeWith(`for (let i = 0; i < 30000; i++) ${body}`);
  // Only a statement in a block gets a mark.
  const plain = await loop("if (i < 0) break;");
  const marked = await loop("{ if (i < 0) break; }");
  expect(plain.fuel).toBeGreaterThan(10);
  expect(marked.fuel).toBe(plain.fuel);
});
