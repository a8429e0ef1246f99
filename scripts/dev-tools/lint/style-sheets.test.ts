import { expect, test } from "vitest";
import { findWholePageRules } from "./style-sheets";

test.each([
  "body:has(> .cover) > :not(.cover)",
  ".a:has(> details:not([open])) ~ *",
  ":has(> .a) > .b :focus",
  ".a:has(.b) ::before",
  '.a:has([b="c"]) :is(.d > :not([e], :has([e])), [role="f"])',
  ".a:not(:has(.b)) > *",
  ":is(.a:has(.b) > *)",
])("refuses %s", (selector) => {
  expect(findWholePageRules(`.ok, ${selector} { color: red }`)).toEqual([1]);
});

test.each([
  ".a > :has(> .b, + .c)",
  ".a[data-b] > :not(.c)",
  ".a:has(.b) ~ [data-c]",
  ".a:has(.b) > * .c:not(.d)",
  ".a:has(.b) :is(.c, .d > nav)",
  ":global(body):has(.a) > :global(footer)",
  '.a:has(.b) [title="c) > *"]',
  "/* .a:has(.b) > * { */ .c",
])("accepts %s", (selector) => {
  expect(findWholePageRules(`${selector} { color: red }`)).toEqual([]);
});

test("finds a nested rule inside an at-rule, and gives its line", () => {
  const css = `/* One
    two */
    @media screen {
      .a:has(.b) {
        color: red;
        > * { color: blue; }
      }
      .c > * { color: green; }
    }`;

  expect(findWholePageRules(css)).toEqual([6]);
});
