import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { ComparedValues } from "./compared-values";

it("shows both values whole, and marks the lines that differ", () => {
  const failure = { expected: "[\n  1,\n  2,\n]", actual: "[\n  1,\n  3,\n]" };
  const html = renderToStaticMarkup(<ComparedValues locale="en" failure={failure} />);
  expect(html).toContain("[\n  1,\n<mark>  2,</mark>\n]");
  expect(html).toContain("[\n  1,\n<mark>  3,</mark>\n]");
});
