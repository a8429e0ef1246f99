import type { SourceFile } from "typescript";
import {
  languageHintKinds,
  languageHintLimits,
  type FoundLanguageHint,
  type LanguageHintKind,
} from "../../contract/language-hint";
import { positionOf } from "../compile/parse";
import { Bindings } from "./bindings";
import { blockRules } from "./blocks";
import { expressionRules } from "./expressions";
import type { Code, Finding, Span } from "./finding";
import { typeOnlyImport } from "./imports";
import { meaningRules } from "./meanings";
import { methodRules } from "./methods";
import { nameRules } from "./names";
import { commentHint, statementRules } from "./statements";
import { languageHintTable } from "./table";
import { Tokens } from "./tokens";
import { Tree, type LabContext, type TreeRule } from "./tree";
import { variableRules } from "./variables";
import { Words, type TokenRule } from "./words";

export { readLabContext, type LabContext } from "./tree";

type ClassifiedFinding = Finding & { readonly kind: LanguageHintKind };

/** Each group of rules stops after this many findings. */
const maxFindings = 100;
/** Longer advice gets no fix, and is not worked out to its end. */
const maxFixLength = 1_000;

const syntaxRules = [...blockRules, ...statementRules, ...expressionRules];

/**
 * Finds Python and Go in a file, in the order of the text. It takes time in proportion to the
 * file's size, whatever the file holds.
 * @param isValid whether the file is free of syntax errors. If so, no syntax is questioned. If not,
 *   the tree is too unreliable for anything but the declared names.
 */
export function findLanguageHints(
  source: SourceFile,
  isValid: boolean,
  lab: LabContext,
): FoundLanguageHint[] {
  const bindings = new Bindings(source);
  const words = new Words(new Tokens(source.text), bindings);
  const { list, comments } = words.tokens;
  const tree = new Tree(source, bindings, lab);
  const applyTokenRules = (
    kind: LanguageHintKind,
    rules: readonly TokenRule[],
  ): ClassifiedFinding[] =>
    collect(
      kind,
      list.keys(),
      rules.map((rule) => (index) => rule(words, index)),
    );
  const applyTreeRules = (
    kind: LanguageHintKind,
    rules: readonly TreeRule[],
  ): ClassifiedFinding[] =>
    collect(
      kind,
      bindings.visits,
      rules.map((rule) => (visit) => rule(tree, visit)),
    );
  const all = [
    ...(isValid ? [] : applyTokenRules("syntax", syntaxRules)),
    ...collect("syntax", comments, [(comment) => commentHint(words, comment)]),
    ...applyTokenRules("name", nameRules),
    ...(isValid ? applyTreeRules("name", [...variableRules, typeOnlyImport]) : []),
    ...(isValid ? applyTreeRules("meaning", [...methodRules, ...meaningRules]) : []),
  ]
    .filter(({ kind }) => !isValid || kind !== "syntax")
    .sort((a, b) => a.start - b.start || b.end - a.end);
  return keepOutermost(all)
    .slice(0, languageHintLimits.count)
    .map((finding) => describeFinding(source, finding, all));
}

function collect<T>(
  kind: LanguageHintKind,
  places: Iterable<T>,
  rules: readonly ((place: T) => Finding | undefined)[],
): ClassifiedFinding[] {
  const found: ClassifiedFinding[] = [];
  for (const place of places) {
    for (const rule of rules) {
      const finding = rule(place);
      if (finding && finding.end > finding.start)
        found.push({ ...finding, kind: finding.kind ?? kind });
    }
    if (found.length >= maxFindings) break;
  }
  return found;
}

/** Drops each finding that begins inside another one, unless it is the more serious of the two. */
function keepOutermost(sorted: readonly ClassifiedFinding[]): ClassifiedFinding[] {
  const rank = ({ kind }: ClassifiedFinding): number => languageHintKinds.indexOf(kind);
  const kept: ClassifiedFinding[] = [];
  for (const finding of sorted) {
    const around = kept.filter((outer) => finding.start < outer.end);
    if (around.every((outer) => rank(outer) > rank(finding))) kept.push(finding);
  }
  return kept;
}

function describeFinding(
  source: SourceFile,
  finding: ClassifiedFinding,
  all: readonly ClassifiedFinding[],
): FoundLanguageHint {
  const { id, kind, start, end, also, isSketch, thrownAt, missingNames, doubted = start } = finding;
  const text = renderAdvice(source.text, finding, all);
  const isFixable = !isSketch && text.length <= maxFixLength && !text.includes("…");
  return {
    habit: {
      kind,
      at: positionOf(source, start),
      found: toExcerpt(source.text.slice(start, end)),
      write: toExcerpt(text),
      ...languageHintTable[id],
      ...(thrownAt !== undefined && { thrownAtLine: positionOf(source, thrownAt).line }),
      ...(missingNames && {
        missingNames: missingNames.slice(0, languageHintLimits.count).map(toExcerpt),
      }),
    },
    start,
    end,
    ...(kind === "suspected" && { doubted: positionOf(source, doubted) }),
    fix: isFixable ? [{ start, end, text }, ...(also ? [also] : [])] : [],
  };
}

/** A finding's TypeScript, with the habits inside the student's parts corrected as well. */
function renderAdvice(
  source: string,
  outer: ClassifiedFinding,
  all: readonly ClassifiedFinding[],
): string {
  let text = "";
  // A form may repeat a part, so nested forms could otherwise take exponential time.
  let steps = 0;
  const copy = ({ start, end }: Span, around: readonly ClassifiedFinding[]): void => {
    let at = start;
    for (const inner of all) {
      const isSure = !inner.isSketch && !inner.also && inner.kind !== "suspected";
      if (inner.start < at || inner.end > end || !isSure || around.includes(inner)) continue;
      text += source.slice(at, inner.start);
      add(inner.write, [...around, inner]);
      at = inner.end;
    }
    text += source.slice(at, end);
  };
  const add = (part: Code, around: readonly ClassifiedFinding[]): void => {
    if (text.length > maxFixLength || ++steps > maxFixLength) text += text.endsWith("…") ? "" : "…";
    else if (typeof part === "string") text += part;
    else if ("start" in part) copy(part, around);
    else for (const each of part) add(each, around);
  };
  add(outer.write, [outer]);
  return text;
}

function toExcerpt(code: string): string {
  const { quoted: most } = languageHintLimits;
  const line = code.slice(0, maxFixLength).replace(/\s+/g, " ");
  return line.length > most ? `${line.slice(0, most - 1)}…` : line;
}
