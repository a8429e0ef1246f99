import { expect, it } from "vitest";
import { linkText } from "./link-text";
import { noConsent } from "./linking";

function link(text: string, keepsCode = false) {
  return linkText(text, {
    keepsCode,
    load: () => ({ problem: noConsent }),
    isGlobal: () => false,
    nameOf: ({ path }) => path,
    findTarget: () => undefined,
  });
}

it.each([
  "<div hidden={!frontmatter.showAnswers}>SECRET</div>",
  '<div style={{ display: frontmatter.show ? "block" : "none" }}>SECRET</div>',
  '<div style={{ display: "none", top: 1 + 1 }}>SECRET</div>',
  "<div style={frontmatter.show ? {} : off}>SECRET</div>",
  '<div className={frontmatter.show ? "" : "hidden"}>SECRET</div>',
  '<div className="a key">SECRET</div>\n\n<style>{`.key { display: none }`}</style>',
  '<div id="key">SECRET</div>\n\n<style>{`#key { display: none }`}</style>',
  "<Box hidden>SECRET</Box>",
])("leaves out and reports %j, which would no longer be hidden", (text) => {
  const { body, problems } = link(`${text}\n\nShown.`);
  expect(body.trim()).toBe("Shown.");
  expect(problems[0]).toMatchObject({ line: 1, detail: expect.stringMatching(/^<.* ← /) });
});

it.each([
  '<div style={{ display: "flex", gap: 1 + 1 }}>Shown.</div>',
  '<div className="a">Shown.</div>\n\n<style>{`.a { color: red }`}</style>',
  "<Box hidden={false}>Shown.</Box>",
])("keeps the text of %j", (text) => {
  expect(link(text).body).toContain("Shown.");
});

it("keeps a handler that uses a browser's globals, but no prose that does", () => {
  const button = "<button onClick={() => requestAnimationFrame(print)} />";
  expect(link(`${button}\n\nGet /pods/{name}.`, true).body).toBe(`${button}\n\nGet /pods/.`);
});
