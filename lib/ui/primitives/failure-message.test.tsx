import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { FailureMessage } from "./failure-message";

/** The message as it is shown, with its code in angle brackets. */
const shown = (text: string) =>
  renderToStaticMarkup(<FailureMessage text={text} />)
    .replace(/<code[^>]*>(.*?)<\/code>/g, "‹$1›")
    .replace(/<[^>]+>/g, "")
    .replaceAll("&quot;", '"');

it.for([
  ["`add` and `get` differ", "‹add› and ‹get› differ"],
  ['`parse("a `b` c")` is wrong', '‹parse("a `b` c")› is wrong'],
  ['`parse` is wrong for "say `x`"', '‹parse› is wrong for "say `x`"'],
])("marks code in %s", ([text, expected]) => {
  expect(shown(text!)).toBe(expected);
});

it.for([
  `Wrong items for ${JSON.stringify("```\nkubectl get pods\n```")}`,
  `Wrong for ${JSON.stringify('a \\ "`quoted`" word')}`,
  "A fence: ```js x ``` and ``y``",
  'One ` and one "',
])("quotes %s exactly", (text) => {
  expect(shown(text)).toBe(text);
});
