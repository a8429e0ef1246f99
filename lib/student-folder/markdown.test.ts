import { expect, it } from "vitest";
import { plainMarkdown } from "./markdown";

const keys = "<kbd>Ctrl</kbd>/<kbd>⌘</kbd>+<kbd>Enter</kbd>";
const command = "`npm test`";

it.each([
  ["en", `Then choose **Run**, or press ${keys}.`, `Then run ${command}.`],
  ["en", `Run the tests with ${keys}.`, `Run the tests with ${command}.`],
  ["zh", `然后点击**运行**，或按 ${keys}。`, `然后运行 ${command}。`],
  ["zh", `随时可以按 ${keys} 运行测试。`, `随时可以用 ${command} 运行测试。`],
  [
    "en",
    '<Figure name="a" caption="a > b">\n\nText\n\n</Figure>\n\nMore',
    "**a > b**\n\nText\n\nMore",
  ],
  [
    "en",
    "[A lab](lab:informer), [a lesson](lesson:etcd#raft), [a page](https://a.example)",
    "[A lab](https://s/en/labs/informer), [a lesson](https://s/en/learn/etcd#raft), [a page](https://a.example)",
  ],
] as const)("rewrites for a terminal: %s %j", (locale, mdx, markdown) => {
  expect(plainMarkdown(mdx, locale, "https://s")).toBe(markdown);
});

it("leaves code alone", () => {
  const text = "`Queue<T>` and `` `<A>` ``\n\n```ts\nconst a = `x`;\n\n\nlet b: Set<Pod>;\n```\n";
  expect(plainMarkdown(text, "en", "")).toBe(text);
});

it("hides a Markdown comment, and keeps a type's argument", () => {
  expect(plainMarkdown("Return a Promise<Pod>.<!-- It is 7. -->", "en", "")).toBe(
    "Return a Promise<Pod>.",
  );
});
