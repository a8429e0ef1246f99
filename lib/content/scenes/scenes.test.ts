import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createElement, type ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, onTestFinished, test } from "vitest";
import { scriptIn } from "@/lib/contract/scene-script";
import { projectPath } from "../files/root";
import { compileMdx } from "../compile/compile";
import { renderMdx } from "../compile/render";
import { parseMdx } from "../mdx/tree";
import { scenesOf, findSceneWarnings } from "./in-text";
import { loadLabScene } from "./lab-scene";
import { scriptOf } from "./script";

const scriptOfText = async (text: string, language: "en" | "zh" = "en") =>
  scriptIn((await scenesOf(parseMdx(text)))[0]!.script, language);

describe("a scene that is written in a text", () => {
  const guide = readFileSync(projectPath("docs", "scenes.md"), "utf8");
  const example = /^<Scene caption[^]*?^<\/Scene>/m.exec(guide)![0];

  test("the guide's example becomes frames, in which a place keeps its state", async () => {
    const { runs, phone } = await scriptOfText(example.replace("queue: [b], ", ""));
    const labels = runs[0]!.frames.map(({ places }) => places.queue?.items.map((it) => it.label));
    expect(labels).toEqual([undefined, ["a", "b"], ["a", "b"]]);
    expect(phone).toEqual([["client"], ["queue"], ["worker"]]);
  });

  test("the page gets its frames, and not its YAML", async () => {
    const text = await compileMdx(example, { heading: "", back: "" });
    const Scene = ({ script, children }: { script: string; children?: ReactNode }) =>
      createElement("p", null, scriptIn(script, "en").runs[0]?.frames[1]?.say, children);
    expect(renderToStaticMarkup(renderMdx(text, { Scene }))).toBe(
      "<p>The client sends two jobs.</p>",
    );
  });

  test("a step with `when` belongs to one option", async () => {
    const text = example
      .replace("steps:", "controls: { size: { label: Size, options: [1, 3] } }\nsteps:")
      .replace("    send:", "    when: { size: 3 }\n    send:");
    expect((await scriptOfText(text)).runs.map(({ frames }) => frames.length)).toEqual([2, 3]);
  });

  test.each([
    ["the last frame that it shares", "x", "x", "C", 2],
    ["the last frame before its picture differs", "x", "y", "C", 1],
    ["the last frame before its caption differs", "x", "x", "Other", 1],
    ["the last shared step, if only its design differs before", "y", "x", "C", 2],
  ])("a repair begins at %s", async (_name, design, item, say, start) => {
    const sceneWith = (...[design, item, say, end]: string[]) => `<Scene caption="c">

\`\`\`yaml
layout: [a b]
places: { a: { kind: node, label: A }, b: { kind: node, label: B } }
steps:
  - { say: A, places: { a: [${design}] } }
  - { say: B }
  - { say: ${say}, places: { b: [${item}] } }
  - { say: ${end} }
\`\`\`

</Scene>`;
    const repair = sceneWith(design, item, say, "Works");
    const text = [sceneWith("x", "x", "C", "Fails"), repair, repair].join("\n\n");

    const runs = (await scenesOf(parseMdx(text))).map(({ script }) => scriptIn(script, "en").runs);
    // The third scene has nothing new, so it plays as a whole.
    expect(runs.map(([run]) => run?.start)).toEqual([undefined, start, undefined]);
  });

  const small = `<Scene caption="c">

\`\`\`yaml
layout: [a b]
places: { a: { kind: node, label: 1.20 }, b: { kind: node, label: true } }
controls: { 2: { label: 0x1F, options: [1.0, 1.30] }, 1: { label: null, options: [a, b] } }
steps:
  - { say: 1e3, places: { a: [0644, { label: 010, value: 0.50 }] } }
  - { say: Old, when: { 2: 1 } }
  - say: New
    send: [{ from: a, to: b, label: write x }]
\`\`\`

</Scene>`;

  test("labels keep their spelling, and controls their order", async () => {
    const { places, controls, runs } = await scriptOfText(small);
    expect(places.map(({ label }) => label)).toEqual(["1.20", "true"]);
    expect(controls).toEqual([
      { label: "0x1F", options: ["1.0", "1.30"] },
      { label: "null", options: ["a", "b"] },
    ]);
    expect(runs.map(({ frames }) => frames.length)).toEqual([3, 3, 2, 2]);
    expect(runs[0]!.frames[0]).toMatchObject({
      say: "1e3",
      places: { a: { items: [{ label: "0644" }, { label: "010", value: 0.5 }] } },
    });
  });

  test("a caption that a # may have cut short gets a warning", () => {
    const tree = parseMdx(small.replace("say: New", "say: Node # 2 joins"));
    expect(findSceneWarnings(tree, "en.mdx")).toMatchObject([{ code: "yaml-syntax", line: 10 }]);
  });

  test.each([
    ["kind: node", "kind: pipe", 5, /places.a.kind: "pipe" must be process or/],
    ["write x", "write x, 8", 11, /step 3, send\[0\]: .* whole text: "write x, 8"/],
    ["0644", "x: 1", 8, /step 1, places.a\[0\]: .* double quotes/],
    ["to: b", "to: c", 11, /step 3, send\[0\]: there is no place "c". Use one of: a, b/],
    ["to: b", "to: a", 11, /sends a message to itself/],
    ["2: 1 }", "2: 3 }", 9, /step 2, when.2: "2" has no option "3"/],
    ["[a b]", "[a]", 4, /layout: the place "b" is missing/],
    ["[a b]", "[a b, b]", 4, /the same number of cells/],
    ["[a b]", "[a b a]", 4, /must form a rectangle/],
    ["<Scene ", '<Scene set="size=1" ', 1, /there is no control "size"/],
    ["<Scene ", '<Scene name="a/b" ', 1, /either name=/],
  ])("%s → %s is refused at line %i", async (from, to, line, message) => {
    await expect(scriptOfText(small.replace(from, to))).rejects.toMatchObject({
      line,
      message: expect.stringMatching(message),
    });
  });
});

describe("a lab's scene", () => {
  test("`set` hides a control, and the page gets one language", async () => {
    const text = '<Scene name="workqueue/duplicates" set="queue=dirty" caption="c" />';
    const { controls, runs } = await scriptOfText(text, "zh");
    expect([controls, runs.length]).toEqual([[], 1]);
    expect(runs[0]!.frames.at(-1)!.say).toContain("2 次调和");
  });

  test("follows edits of the code that it imports, and reports that code's errors", async () => {
    const root = mkdtempSync(path.join(tmpdir(), "scenes-"));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const lab = path.join(root, "labs", "count");
    mkdirSync(path.join(lab, "scenes"), { recursive: true });
    writeFileSync(
      path.join(lab, "scenes", "up.ts"),
      `import { next } from "../solution";
      export default {
        layout: ["a"], places: { a: { kind: "set", label: "A" } },
        controls: { from: { label: "From", options: [1, 2] } },
        run({ show }, { from }) { show("Start"); show("Then " + next(from)); },
      };`,
    );
    const lastCaptions = async (body: string, modified: number) => {
      writeFileSync(path.join(lab, "solution.ts"), `export function next(n) { ${body} }`);
      utimesSync(path.join(lab, "solution.ts"), modified, modified);
      const { runs } = await scriptOf(await loadLabScene("count/up", root));
      return runs.map(({ frames }) => frames[1]?.say.en);
    };
    expect(await lastCaptions("return n + 1", 1)).toEqual(["Then 2", "Then 3"]);
    expect(await lastCaptions("return n * 10", 2)).toEqual(["Then 10", "Then 20"]);
    await expect(lastCaptions("if (n > 1) throw new Error('too big')", 3)).rejects.toThrow(
      "with from=2: too big",
    );
  });
});
