import type { ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { compileMdx } from "../compile/compile";
import { renderMdx } from "../compile/render";
import { drawDiagram } from "./draw";

it("draws for both themes, whichever theme the source names", async () => {
  const { drawing, problems } = await drawDiagram(
    '%%{init: {"theme": "dark"}}%%\ngraph LR\naccTitle: 写入\n客户端 --> B\nstyle B fill:#fee',
  );
  expect(problems).toEqual([]);
  expect(drawing).toMatchObject({ label: "写入", dark: expect.stringContaining("客户端") });
  expect(drawing?.dark).not.toBe(drawing?.light);
});

it.each([
  "graph LR\nsubgraph S\nA --> B\nend\nstyle S fill:#eef",
  "graph LR\nA --> B\nstyle A color:#333",
  "sequenceDiagram\nrect rgb(230, 240, 255)\nA->>B: x\nend",
])("keeps %j on white, for which its colors were chosen", async (source) => {
  expect((await drawDiagram(source)).drawing).toMatchObject({ paper: "light" });
});

it("leaves out links and images, with a warning", async () => {
  const { drawing, problems } = await drawDiagram(
    'graph LR\nA@{ img: "https://example.com/a.png" } --> B\nclick B "https://example.com"',
  );
  expect(JSON.stringify(drawing)).not.toContain("example.com");
  expect(problems).toMatchObject([{ line: 2 }]);
});

it("gives equal diagrams different ids, and keeps the source of each", async () => {
  const block = (source: string): string => `\`\`\`mermaid\n${source}\n\`\`\`\n\n`;
  const body = block("graph LR\nA --> B").repeat(2) + block("nonsense");
  const MermaidDiagram = (props: { light: string; dark: string; children: ReactNode }) => (
    <>
      <div dangerouslySetInnerHTML={{ __html: props.light + props.dark }} />
      {props.children}
    </>
  );
  const compiled = await compileMdx(body, { heading: "", back: "" });
  const html = renderToStaticMarkup(renderMdx(compiled, { MermaidDiagram }));
  expect(new Set(html.match(/<svg[^>]* id="[^"]+"/g)).size).toBe(4);
  expect(html.match(/<pre /g)).toHaveLength(3);
});

it.each([
  ['%%{init: {\n"theme": "dark"\n}}%%\n%% SECRET\ngraph LR\n  %% SECRET\nA --> B', "%%{init"],
  ["stateDiagram-v2\naccDescr {\n%% SECRET\nTwo states\n}\nA --> B %% SECRET", "A --> B"],
  ['graph LR\n%% SECRET\nA["5 %% 2"] --> B', '2\\"] --> B'],
  ["nonsense %% SECRET\n%% SECRET", "nonsense"],
])("publishes %j without its comments", async (source, kept) => {
  const { code } = await compileMdx(`~~~mermaid\n${source}\n~~~`, { heading: "", back: "" });
  expect(code).not.toContain("SECRET");
  expect(code).toContain(kept);
});
