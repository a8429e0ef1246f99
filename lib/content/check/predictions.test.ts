import { describe, expect, test } from "vitest";
import type { JsxElement } from "../mdx/elements";
import { parseMdxText } from "../document/lesson-document";
import { predictionScripts } from "../document/replayed-commands";
import { checkComponent } from "./component";
import type { KnownIds } from "../model/known-ids";
import { explainWrongAnswer } from "./prediction-result";
import { type PredictionClaim, predictionsIn } from "../document/predictions";
import { checkPredictions, comparePredictions } from "./predictions";

const choices = '<Choice value="a">Why a.</Choice>\n<Choice value="b" />';
const items = '<Choice value="a" />\n<Choice value="b" />';
const run = "```console\n$ echo a\na\n```";
const fold = '<Fold id="setup" title="Setup">\n\n```console\n$ touch a\n```\n\n</Fold>';
const predict = (props: string, ...parts: string[]) =>
  [`<Predict id="p" ${props}>`, ...parts, "</Predict>\n"].join("\n\n");
const good = predict('answer="a"', "Which?", choices, run);
const parse = (text: string, file = "content/m/l/en.mdx") => parseMdxText(file, text).document!;

test.each([
  [predict('answer="c"', "Which?", choices, run), /must be one of: a, b/],
  [predict('kind="number" answer="3"', "How many?", "Three, because."), /line of ---/],
  [predict('answer="a" run="f"', "Which?", choices, run), /needs a ```text block/],
  [predict('answer="a"', choices, run), /write the question/],
  [predict('answer="a"', "Which?", run), /at least two/],
  [predict('answer="a" pick="("', "Which?", choices, run), /pick: Invalid regular/],
  [predict('answer="a"', "Which?", choices, run, "## More {#more}"), /cannot contain a heading/],
  [predict('answer="a"', "Which?", choices, run, fold), /a <Fold> after its result/],
  [predict('kind="number" answer="few"', "How many?", run), /not a plain number/],
  [predict('kind="order" answer="a, b"', "When?", items, run), /gives it away/],
  [predict('kind="order" answer="b"', "When?", items, run), /each of these once/],
  [
    predict('kind="order" answer="b, a"', "When?", items, '<Reply to="a, c" />', run),
    /two or more/,
  ],
  [good + good, /duplicate prediction id "p"/],
  [`${good}\n<Reply to="a" />`, /directly inside a <Predict>/],
])("a mistake in a prediction is reported (%#)", (text, message) => {
  expect(checkPredictions(parse(text))).toMatchObject([
    { message: expect.stringMatching(message) },
  ]);
});

test("an answer in braces gets one error, which shows how to write it", () => {
  const text = parse(predict('kind="number" answer={3}', "How many?", run));
  const translation = parse(predict('kind="number" answer="3"', "How many?", run));
  expect([
    ...checkComponent(text.tree.children[0] as JsxElement, {} as KnownIds, text.file, 1),
    ...checkPredictions(text),
    ...comparePredictions(text, translation),
  ]).toMatchObject([{ message: expect.stringContaining('Write answer="3"') }]);
});

test("a question can fold its setup away, and the proof runs it", () => {
  const text = parse(predict('answer="a"', "Which?", fold, choices, run));
  expect(checkPredictions(text)).toEqual([]);
  expect(predictionScripts(text)).toMatchObject([
    { commands: [{ command: "touch a" }, { command: "echo a" }] },
  ]);
});

test.each([
  [['answer="a"', "Which?", choices, "Because."], ["paragraph"], ["paragraph"]],
  [['kind="number" answer="3"', "How many?"], ["paragraph"], []],
  [['kind="text" answer="a"', run, "Why?", "---", run], ["code", "paragraph"], ["code"]],
])("a prediction need not run anything (%#)", ([props, ...parts], question, explanation) => {
  const text = parse(predict(props!, ...parts));
  expect(checkPredictions(text)).toEqual([]);
  expect(predictionScripts(text)).toEqual([]);
  expect(predictionsIn(text.tree)).toMatchObject([
    {
      result: undefined,
      question: question.map((type) => ({ type })),
      explanation: explanation.map((type) => ({ type })),
    },
  ]);
});

test("only a lesson can have a prediction, because only there it is proven", () => {
  expect(checkPredictions(parse(good))).toEqual([]);
  expect(checkPredictions(parse(good, "labs/l/hints/en.mdx"))).toHaveLength(1);
});

test.each([
  [good.replace("Which?", "哪个？"), []],
  [good.replace('answer="a"', 'answer="b"'), [/same answer/]],
  [good.replace("echo a", "echo b"), [/same commands/]],
  [good.replace('id="p"', 'id="q"'), [/"p" .* is not translated/, /"q" does not exist/]],
])("a translation has the same predictions (%#)", (text, messages) => {
  expect(comparePredictions(parse(good), parse(text))).toMatchObject(
    messages.map((message) => ({ message: expect.stringMatching(message) })),
  );
});

describe("an output", () => {
  const choice = (answer: string, ...others: string[]): PredictionClaim => ({
    kind: "choice",
    answer,
    values: [answer, ...others],
  });
  const number = (answer: string, pick?: string): PredictionClaim => ({
    kind: "number",
    answer,
    pick,
    values: [],
  });
  const order: PredictionClaim = { kind: "order", answer: "b, a", values: ["a", "b"] };

  test.each<[PredictionClaim, string, boolean]>([
    [choice("Ready", "NotReady"), "n1 Ready", true],
    [choice("Ready", "NotReady"), "n1 NotReady", false],
    [choice("Ready", "NotReady"), "n1 Ready\nn2 NotReady", false],
    [choice("found", "not found"), "it was not found", false],
    [choice("1", "2"), "took 1.5 s", false],
    [number("3"), "web-1 has 3", true],
    [number("3"), "3 of 4", false],
    [number("3"), "", false],
    [number("-1500"), "-1,500ms", true],
    [number("3", "last"), "1\n3\n", true],
    [number("3", "^web (\\d)"), "db 1\nweb 3", true],
    [order, "b\na\nb", true],
    [order, "a\nb\na", false],
    [order, "b", false],
    [{ kind: "text", answer: "pending", values: [] }, "Pending\n", true],
    [{ kind: "text", answer: "pending", values: [] }, "not Pending", false],
  ])("for %j, %j is a proof: %s", (claim, output, proves) => {
    expect(explainWrongAnswer(claim, output) === undefined).toBe(proves);
  });
});

test("a tolerance may be a percentage of the answer, as in a quiz", () => {
  const withTolerance = (tolerance: string) =>
    parse(predict(`kind="number" answer="50" tolerance="${tolerance}"`, "How far?", "---", "So."));
  const text = withTolerance("2%");
  expect(predictionsIn(text.tree)).toMatchObject([{ tolerance: 1 }]);
  expect([
    ...checkComponent(text.tree.children[0] as JsxElement, {} as KnownIds, text.file, 1),
    ...checkPredictions(text),
  ]).toEqual([]);

  const unclear = withTolerance("a bit");
  expect([...checkPredictions(unclear), ...comparePredictions(unclear, unclear)]).toMatchObject([
    { message: expect.stringContaining("or a percentage") },
  ]);
});
