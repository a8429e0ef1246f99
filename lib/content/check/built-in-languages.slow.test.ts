/** For other courses a missing translation is a warning. The built-in course must have none. */
import ts from "typescript";
import { expect, test } from "vitest";
import { diskFiles } from "../files/files";
import { projectRoot } from "../files/root";
import { parseYaml } from "../files/yaml";
import { readLanguages } from "../course/languages";
import { courseSchema } from "../schema/course";
import { glossarySchema } from "../schema/glossary";
import { missionSchema } from "../schema/mission";
import { quizSchema } from "../schema/quiz";
import { formatIssue } from "../issues/issue";
import { checkTranslated } from "./untranslated";

const files = diskFiles(projectRoot());
const all = [...(await files.list("content")), ...(await files.list("labs"))];

test("every text file of the built-in course exists in both languages", async () => {
  expect(await readLanguages(files)).toEqual(["en", "zh"]);
  const wanted = all
    .filter((file) => /\/(en|zh)\.mdx$/.test(file))
    .flatMap((file) => ["en", "zh"].map((locale) => file.replace(/\w+\.mdx$/, `${locale}.mdx`)));
  expect(wanted.length).toBeGreaterThan(0);
  expect(wanted.filter((file) => !all.includes(file))).toEqual([]);
});

test("every lesson of the built-in course has a stamped translation", async () => {
  const lessons = all.filter((file) => /^content\/.*\/quiz\.yaml$/.test(file));
  expect(lessons.length).toBeGreaterThan(0);
  for (const quiz of lessons) {
    const texts = ["en.mdx", "zh.mdx"].map((name) => files.read(quiz.replace("quiz.yaml", name)));
    expect(/^translated:/m.test((await Promise.all(texts)).join("\n")), quiz).toBe(true);
  }
});

test.each([
  ["course.yaml", courseSchema],
  ["glossary.yaml", glossarySchema],
  ["quiz.yaml", quizSchema],
  ["mission.yaml", missionSchema],
] as const)("every text in a %s is in both languages", async (name, schema) => {
  const named = all.filter((file) => file.startsWith("content/") && file.endsWith(`/${name}`));
  expect(named.length).toBeGreaterThan(0);
  for (const file of named) {
    const { value, issues } = parseYaml(schema, (await files.read(file)) ?? "", { file });
    expect([...issues, ...(await checkTranslated(files, file, value))].map(formatIssue)).toEqual(
      [],
    );
  }
});

/** The position of the text among the arguments of the test API's methods. */
const textArgument: Record<string, number> = { expect: 1, fail: 0, group: 1, test: 1 };
const textField = /^(title|summary|built|caption|text|task|hint|done)$/;

/** The node's text, if it is a call to the test API or a field of lab.ts that has one. */
function textIn(node: ts.Node, file: string): ts.Node | undefined {
  if (ts.isPropertyAssignment(node) && file.endsWith("/lab.ts") && ts.isIdentifier(node.name))
    return textField.test(node.name.text) ? node.initializer : undefined;
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return;
  const { expression: object, name } = node.expression;
  const isApi = ts.isIdentifier(object) && ["t", "lab"].includes(object.text);
  return isApi ? node.arguments[textArgument[name.text] ?? -1] : undefined;
}

const isOneLanguage = (text: ts.Node) =>
  ts.isStringLiteralLike(text) ||
  ts.isTemplateExpression(text) ||
  (ts.isObjectLiteralExpression(text) && text.properties.length < 2);

/** A failure message may be only code, but a title needs Chinese words. */
const isEnglishTitle = (owner: string, text: string) =>
  !/^t\b/.test(owner) && /zh: "[^"\\\p{Script=Han}]*"/u.test(text);

test("the built-in labs' titles and failure messages are in both languages", async () => {
  const found: string[] = [];
  let texts = 0;
  for (const file of all.filter((each) => /^labs\/.*(?<!\.test)\.ts$/.test(each))) {
    const source = (await files.read(file)) ?? "";
    if (!/defineLab|\b(t|lab)\s*\.(expect|fail|group|test)\b/.test(source)) continue;
    const tree = ts.createSourceFile(file, source, ts.ScriptTarget.Latest);
    const look = (node: ts.Node): void => {
      const text = textIn(node, file);
      if (text) {
        texts += 1;
        if (isOneLanguage(text) || isEnglishTitle(node.getText(tree), text.getText(tree)))
          found.push(`${file}: ${text.getText(tree)}`);
      }
      node.forEachChild(look);
    };
    look(tree);
  }
  expect(texts).toBeGreaterThan(1000);
  expect(found).toEqual([]);
});
