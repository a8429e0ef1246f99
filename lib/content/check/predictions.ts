import type { Nodes } from "mdast";
import { visit } from "unist-util-visit";
import { numberIn, readNumberKey } from "@/lib/contract/numeric-answer";
import { longestAnswer, valuesIn } from "@/lib/contract/prediction";
import { toText } from "@/lib/contract/text";
import { isElement, lineOf, propertyOf } from "../mdx/elements";
import { parseTranscript } from "../mdx/transcript";
import type { MdxDocument } from "../model/document";
import { predictionsIn, type Prediction } from "../document/predictions";
import { blocksIn } from "../document/replayed-commands";
import { parseCodeMeta } from "../schema/code";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { explainKeyProblem } from "./key-problems";

/** Checks how a text's predictions are written. scripts/shared/content-check/replay proves their answers. */
export function checkPredictions({ tree, file }: MdxDocument): ContentIssue[] {
  const predictions = predictionsIn(tree);
  const isLesson = file.startsWith("content/") && !file.includes("/missions/");
  const issues = predictions.flatMap((prediction, index) => {
    const { id, line, hasExpression } = prediction;
    if (hasExpression) return [];
    if (predictions.findIndex((other) => other.id === id) < index)
      return errorAt("id-duplicate", file, line, `duplicate prediction id "${id}"`);
    const problem = isLesson ? problemOf(prediction) : "only a lesson can have predictions";
    return problem
      ? errorAt("prediction-invalid", file, line, `<Predict> "${id}": ${problem}`)
      : [];
  });
  const placed = new Set<Nodes>(predictions.flatMap((one) => [...one.choices, ...one.replies]));
  visit(tree, (node) => {
    if (!isElement(node, "Choice", "Reply") || placed.has(node)) return;
    const message = `<${node.name}> must be directly inside a <Predict>`;
    issues.push(errorAt("prediction-invalid", file, lineOf(node), message));
  });
  return issues;
}

function problemOf(prediction: Prediction): string | undefined {
  return (
    layoutProblem(prediction) ??
    answerProblem(prediction) ??
    keyProblem(prediction) ??
    replyProblem(prediction)
  );
}

function keyProblem({ kind, answer, element }: Prediction): string | undefined {
  if (kind !== "number") return undefined;

  const written = { answer, tolerance: propertyOf(element, "tolerance") };
  const unitName = propertyOf(element, "unit");
  const unit = unitName ? toText(unitName) : undefined;
  const key = readNumberKey(written, unit);
  return typeof key === "string" ? `it ${explainKeyProblem(key, written, unit)}` : undefined;
}

function layoutProblem(prediction: Prediction): string | undefined {
  const { element, question, result, run, tryIt, isEndUnclear } = prediction;
  let forbidden: string | undefined;
  visit(element, (node) => {
    if (node.type === "heading") forbidden ??= "a heading";
    // A link can lead into a fold, so a fold may only be in the question, which is never hidden.
    if (isElement(node, "Fold") && !question.includes(node))
      forbidden ??= "a <Fold> after its result";
    if (node !== element && isElement(node, "Predict", "Cluster")) forbidden ??= `a <${node.name}>`;
  });
  if (forbidden) return `it cannot contain ${forbidden}. Put that after </Predict>`;
  if (!result && run !== undefined) return `it needs a \`\`\`text block for the output of ${run}()`;
  if (question.length === 0) return "write the question first";
  if (isEndUnclear) return "end the question with a line of ---, between blank lines";
  if (!result || run !== undefined) return undefined;
  if (!result.value.startsWith("$ ")) return 'its console block must start with "$ " and a command';
  if (tryIt === undefined) return undefined;
  if (parseCodeMeta(result.meta ?? "")?.replay)
    return "in a try-it, it runs on the try-it's cluster. Remove `replay` from its block";
  if (question.flatMap(blocksIn).some(({ lang }) => lang === "console"))
    return "in a try-it, it has only one console block. Write earlier commands in a ```sh block";
  return undefined;
}

function answerProblem({ kind, answer, values, choices, pick }: Prediction): string | undefined {
  try {
    RegExp(pick ?? "");
  } catch (error) {
    return `pick: ${(error as Error).message}`;
  }
  if ([values.join(", "), answer].some((text) => text.length > longestAnswer))
    return `the answer, and the values together, may have at most ${longestAnswer} characters`;
  if (kind === "number" || kind === "text") {
    if (values.length > 0) return `kind="${kind}" has no <Choice>. Use <Reply to="…">`;
    const isNumber = numberIn(answer) === Number(answer);
    return kind === "number" && !isNumber
      ? `the answer "${answer}" is not a plain number, such as 1500 or 0.25`
      : undefined;
  }
  if (values.length < 2) return "it needs at least two <Choice>s, or another `kind`";
  if (new Set(values).size < values.length) return "two choices have the same value";
  const listed = values.join(", ");
  if (kind === "choice")
    return values.includes(answer) ? undefined : `the answer must be one of: ${listed}`;
  if (values.some((value) => value.includes(","))) return "a value in an order cannot have a comma";
  if (String(valuesIn(answer).sort()) !== String([...values].sort()))
    return `the answer must list each of these once, with commas between them: ${listed}`;
  if (String(valuesIn(answer)) === String(values))
    return "the choices are written in the right order, which gives it away. Shuffle them";
  if (choices.some(({ children }) => children.length > 0))
    return 'the choices of an order have no text inside. Use `label`, and <Reply to="…">';
  return undefined;
}

function replyProblem({ kind, replies, values }: Prediction): string | undefined {
  for (const to of replies.map((reply) => propertyOf(reply, "to") ?? "")) {
    if (kind === "choice") return "write a reply inside its <Choice>, not in a <Reply>";
    if (kind === "number" && !["less", "more"].includes(to) && numberIn(to) === undefined)
      return `<Reply to="${to}"> must name a number, "less" or "more"`;
    const named = valuesIn(to);
    if (kind === "order" && (named.length < 2 || named.some((each) => !values.includes(each))))
      return `<Reply to="${to}"> must name two or more of: ${values.join(", ")}`;
  }
  return undefined;
}

/** A stored answer has to mean the same in both languages. */
export function comparePredictions(source: MdxDocument, translation: MdxDocument): ContentIssue[] {
  const originals = predictionsIn(source.tree);
  const translated = predictionsIn(translation.tree);
  const { file } = translation;
  const missing = originals
    .filter(({ id }) => !translated.some((one) => one.id === id))
    .map(({ id, line }) => {
      const message = `prediction "${id}" (${source.file}:${line}) is not translated`;
      // A translation may still lack whole sections.
      const section = source.outline.sections.findLast((one) => one.line <= line)?.id;
      const isTranslated = translation.outline.sections.some((one) => one.id === section);
      return warningAt(
        isTranslated ? "translation-order" : "translation-missing",
        file,
        1,
        message,
      );
    });
  const different = translated.flatMap((prediction) => {
    const original = originals.find(({ id }) => id === prediction.id);
    if (prediction.hasExpression || original?.hasExpression) return [];
    const originalFields = original && sharedFields(original);
    const [field] =
      Object.entries(sharedFields(prediction)).find(
        ([name, value]) => !Object.is(originalFields?.[name], value),
      ) ?? [];
    if (!field) return [];
    const problem = originalFields ? `must have the same ${field} as in` : "does not exist in";
    const message = `prediction "${prediction.id}" ${problem} ${source.file}`;
    return (original ? errorAt : warningAt)("translation-order", file, prediction.line, message);
  });
  return [...missing, ...different];
}

function sharedFields(prediction: Prediction): Record<string, unknown> {
  const { kind, answer, tolerance, pick, run, values, result } = prediction;
  // A comment at the end of a command may be translated, so it is removed.
  const commands = parseTranscript(result?.value ?? "")
    .map(({ command }) => command.replace(/\s+#[^'"]*$/, ""))
    .join("\n");
  const key = kind === "number" ? Number(answer) : answer;
  return { kind, answer: key, tolerance, pick, run, choices: values.join("\n"), commands };
}
