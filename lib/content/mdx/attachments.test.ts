import { expect, test } from "vitest";
import { readOwnLesson } from "../testing/own-lesson";
import { largestAttachment } from "./attachments";

async function read(text: string, files: Record<string, string>) {
  const { html, issues, published } = await readOwnLesson({ "en.md": `# A\n\n${text}`, ...files });
  return {
    html: html.replace(/\/_reconcile\/files\/\w{20}\//g, ""),
    messages: issues.map(({ level, message }) => `${level}: ${message}`),
    published: published.map(({ file }) => file.replace("content/time/clocks/", "")),
  };
}

test("only the linked files are published", async () => {
  const { html, messages, published } = await read(
    "[a](Week%201.pdf#page=2) [b](k8s/web.yaml)<!-- [c](exam.pdf) -->",
    { "Week 1.pdf": "%PDF", "k8s/web.yaml": "kind: Pod", "exam.pdf": "%PDF" },
  );
  expect(html).toBe(
    '<p><a href="Week-1.pdf#page=2">a</a> <a href="web.yaml" download="web.yaml">b</a></p>',
  );
  expect(published).toEqual(["Week 1.pdf", "k8s/web.yaml"]);
  expect(messages).toEqual([expect.stringMatching(/^warning: this file does not belong/)]);
});

test.each([
  ["demo.html", "a<script>x()</script>", "demo-html.bin"],
  ["图.svg", "<svg/>", encodeURI("图-svg.bin")],
  ["worker.js", "x()", "worker-js.bin"],
  ["page.yaml", "\n<html>", "page-yaml.bin"],
  ["shell.php.txt", "x", "shell-php.txt"],
])("no host serves %s as a page, and readers save it by its name", async (name, text, served) => {
  const { html } = await read(`[a](${name})`, { [name]: text });
  expect(html).toBe(`<p><a href="${served}" download="${name}">a</a></p>`);
});

test.each([
  ["quiz.yaml", "never are"],
  ["predictions.ts", "never are"],
  ["missions/fix/solution.txt", "never are"],
  [".env", "never are"],
  ["huge.zip", "larger than 25 MiB"],
])("a link to %s is text, with a warning", async (name, reason) => {
  const text = name === "huge.zip" ? "x".repeat(largestAttachment + 1) : "";
  const { html, messages, published } = await read(`[a](${name})`, { [name]: text });
  expect([html, published]).toEqual(["<p>a</p>", []]);
  expect(messages).toContainEqual(expect.stringMatching(`^warning: .*not published.*${reason}`));
});

test.each([
  '<video controls width="90"><source src="demo.mp4"></video>',
  '<video src="demo.mp4"></video>',
  "![](demo.mp4)",
])("%s is a player", async (text) => {
  expect(await read(text, { "demo.mp4": "\0" })).toEqual({
    html: '<p><video src="demo.mp4" aria-label="demo.mp4" controls="" preload="metadata"></video></p>',
    messages: [],
    published: ["demo.mp4"],
  });
});

test("a missing video is left out, with a warning", async () => {
  expect(await read('<video src="demo.mp4"></video>', {})).toMatchObject({
    html: "",
    messages: [expect.stringMatching(/^warning: .*demo\.mp4.*left out/)],
  });
});
