import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { memoryFiles } from "@/lib/content/files/files";
import { loadModule } from "@/lib/content/files/load-module";
import { parseMdxText } from "@/lib/content/document/lesson-document";
import { predictionsIn } from "@/lib/content/document/predictions";
import { loadMissions } from "../../missions/load";
import { openChecks } from "../saved-checks";
import { FunctionProofs } from "./functions";
import { replayLessons } from "./lessons";

const predict = (props: string, block: string) =>
  `<Predict id="p" kind="number" ${props}>\n\nHow many?\n\n~~~${block}\n~~~\n\n</Predict>\n`;

describe("a prediction about a function", () => {
  const root = mkdtempSync(path.join(tmpdir(), "predictions-"));
  const write = (name: string, text: string) => writeFileSync(path.join(root, name), text);
  mkdirSync(path.join(root, "lesson"));
  write("lab.ts", "export const size: number = 2;");
  write(
    "lesson/predictions.ts",
    `import { size } from "../lab";
     export const count = async () => ["after 5s", \`size: \${size}\`];
     export const throws = () => { throw new Error("it broke"); };
     export const waits = () => new Promise(() => {});
     export const object = () => ({ size });`,
  );
  afterAll(() => rmSync(root, { recursive: true }));
  async function prove(props: string, shown = "after 5s\nsize: 2") {
    const { tree } = parseMdxText("en.mdx", predict(props, `text\n${shown}`)).document!;
    const issues = await new FunctionProofs(openChecks(root)).prove(
      "lesson/en.mdx",
      predictionsIn(tree)[0]!,
    );
    return issues.map(({ code, message }) => `${code} ${message}`).join("\n");
  }

  test.each([
    ['answer="3" run="count" pick="last"', /^prediction-unproven .*gives 2, but the answer is "3"/],
    ['answer="2" run="missing"', /exports no such function/],
    ['answer="2" run="throws"', /could not run throws\(\) of lesson\/predictions.ts: it broke/],
    ['answer="2" run="waits"', /never settles/],
    ['answer="2" run="object"', /must return a string/],
  ])("with %s is refused", async (props, message) => {
    expect(await prove(props)).toMatch(message);
  });

  test("must show the function's real output", async () => {
    expect(await prove('answer="2" run="count" pick="last"', "after 9s\nsize: 2")).toMatch(
      /^output-differs .*\nafter 5s\nsize: 2$/,
    );
  });

  test("reports an error in an imported file as the loader of scenes does", async () => {
    write("lab.ts", "\nexport const size = ;");
    const place = 'lab.ts:2: Unexpected ";"';
    expect(await prove('answer="2" run="count"')).toContain(`lesson/predictions.ts: ${place}`);
    await expect(loadModule(root, "lesson/predictions.ts")).rejects.toHaveProperty(
      "message",
      place,
    );
    write("lab.ts", "export const size: number = 2;");
  });

  test("is proven again when code that the function imports changes", async () => {
    const props = 'answer="2" run="count" pick="last"';
    expect(await prove(props)).toBe("");
    write("lab.ts", "export const size = 4;");
    expect(await prove(props)).toMatch(/gives 4/);
  });
});

test("commands prove a prediction by their real output, alone, in a replay and in a try-it", async () => {
  const create = "$ kubectl create deployment db --image=db -o jsonpath={.spec.replicas}\n...";
  const count = "console\n$ kubectl get pods --no-headers | wc -l\n...";
  const texts = {
    "content/m/right/en.mdx": predict('answer="1"', `console\n${create}`),
    "content/m/alone/en.mdx": predict('answer="0"', `console\n${create}`),
    "content/m/replayed/en.mdx": predict('answer="2"', `console replay="simulated"\n${create}`),
    "content/m/try-it/en.mdx": `<Cluster mission="try-self-healing">\n\n~~~sh\nkubectl scale deployment web --replicas=5\n~~~\n\n${predict('answer="3"', count)}\n</Cluster>\n`,
  };
  const lessons = Object.entries(texts).map(([file, text]) => [
    file,
    `---\ntitle: T\n---\n${text}`,
  ]);
  const files = memoryFiles(Object.fromEntries(lessons));
  const loaded = await loadMissions((id) => id === "try-self-healing");
  const missions = loaded.flatMap((one) => (one.ok ? one.value.mission : []));
  const checks = { ...openChecks(process.cwd()), files };
  const { issues } = await replayLessons(checks, Object.keys(texts), missions, ["simulated"]);
  expect(issues.map(({ file, message }) => `${file} ${/gives \d/.exec(message)}`).sort()).toEqual([
    "content/m/alone/en.mdx gives 1",
    "content/m/replayed/en.mdx gives 1",
    "content/m/try-it/en.mdx gives 5",
  ]);
});
