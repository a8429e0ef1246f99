import { expect, test } from "vitest";
import { parseMdxText } from "../document/lesson-document";
import { checkFormulas } from "./formulas";

test("a formula in an image's caption gets a warning, and a price does not", async () => {
  const file = "content/m/l/en.mdx";
  const body = '![A bill](a.png "It costs $5")\n\n![A graph](b.png "The rule $U = IR$")\n';
  const { tree } = parseMdxText(file, body).document!;
  expect(await checkFormulas(file, body, tree)).toMatchObject([
    { line: 3, message: expect.stringContaining('"$U = IR$" is shown as source') },
  ]);
});
