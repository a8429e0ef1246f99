import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { splitComment } from "./comment-parts";
import { CommentText } from "./comment-text";

it.each([
  ["Call `done()` here", ["text:Call ", "inline:done()", "text: here"]],
  ["Use ``a + `b` + c``", ["text:Use ", "inline:a + `b` + c"]],
  ["Try:\n```ts\nif (a)\n  `b`;\n```\nOK?", ["text:Try:", "block:if (a)\n  `b`;", "text:OK?"]],
  ["````\n```\n````", ["block:```"]],
  ["```\ncut o…", ["block:cut o…"]],
  ["```one line```", ["inline:one line"]],
  ["It`s\nnot`s *code*", ["text:It`s\nnot`s *code*"]],
])("finds the code in %j", (comment, parts) => {
  expect(splitComment(comment).map(({ kind, text }) => `${kind}:${text}`)).toEqual(parts);
});

it("makes no element or link from a comment's text", () => {
  const markup = "<img src=x onerror=a()> [b](javascript:c)";
  const text = `${markup} \`${markup}\`\n\`\`\`"><i>\n</code>${markup}\n\`\`\``;
  const html = renderToStaticMarkup(<CommentText text={text} />);
  expect(new Set(html.match(/<\w+/g))).toEqual(new Set(["<span", "<code"]));
  expect(html.match(/&lt;img/g)).toHaveLength(3);
});
