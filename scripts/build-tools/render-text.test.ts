import { expect, test } from "vitest";
import { compileMdx } from "@/lib/content/compile/compile";
import { textRenderer } from "./render-text";

const compiled = (text: string) => compileMdx(text, { heading: "Notes", back: "Back" });

test("texts are rendered with the components of the site", async () => {
  const render = await textRenderer();
  const text = '<Callout kind="tip">\n\nA `b` c.\n\n</Callout>\n\n```go\nfunc main() {}\n```';
  const sound = await compiled(text);
  expect(() => render(sound, "en")).not.toThrow();
});

test("what would be an error page throws", async () => {
  const render = await textRenderer();
  for (const text of ["a {namespace} b", "<Video />"]) {
    const broken = await compiled(text);
    expect(() => render(broken, "en")).toThrow(/namespace|Video/);
  }
});
