/**
 * Names the missing or misnamed member behind a failure. An engine's message never says which class
 * lacks it, and QuickJS's does not even have its name, so the evidence comes from the sources.
 */
import { lacksMethod, notCallable, unusable } from "../../contract/failure-messages";
import type { Failure, Position, SourceFiles } from "../../contract/report";
import type { Text } from "../../contract/text";
import type { Sources } from "../place";
import { findMissingMembers, isGetter, type MissingMember } from "./compare";
import { readChangedOutline, readOutline, type Outline } from "./outline";
import { findSimilarName } from "./similar-names";
import { isName } from "./tokens";
import * as words from "./words";

interface Evidence {
  readonly starter: Outline;
  readonly student: Outline;
  readonly missing: readonly MissingMember[];
  /** The names that are declared, built in or used in the starter, and so are no typos. */
  readonly knownNames: ReadonlySet<string>;
}

interface Finding {
  readonly text: Text;
  readonly name?: string | undefined;
}

const findTypeError = (text: string): string => /TypeError: .{0,700}/.exec(text)?.[0] ?? "";
const failedCall = /^TypeError: (?:(.{1,300}?) is )?not a (?:function|constructor)(?! or )(.*)/;
const failedRead = /^TypeError: .*\b(?:undefined|not iterable)\b/;

const builtInMembers = new Set(
  [Array, String, Map, Set, Promise, Number].flatMap(({ prototype }) =>
    Object.getOwnPropertyNames(prototype),
  ),
);

/** These limits, and those of ./outline.ts, keep one report from holding up the server's other requests. */
const limits = { characters: 100_000, searches: 10, printedValue: 2_000, keys: 20, calls: 4 };

const starterOutlines = new WeakMap<SourceFiles, Outline>();
const runs = new WeakMap<Sources, { readonly evidence: Evidence | undefined; searches: number }>();

/** The sources are read once for each run, and only after a failure that may be about a member. */
function searchEvidence(
  sources: Sources,
  search: (evidence: Evidence) => Finding | undefined,
): Finding | undefined {
  const run = runs.get(sources) ?? { evidence: gatherEvidence(sources), searches: 0 };
  runs.set(sources, run);
  run.searches += 1;
  return run.evidence && run.searches <= limits.searches ? search(run.evidence) : undefined;
}

function gatherEvidence({ lab, files }: Sources): Evidence | undefined {
  const changed = lab.files.flatMap(({ path, readonly }) => {
    const text = readonly ? undefined : files[path];
    return text === undefined || text === lab.starter[path] ? [] : [[path, text] as const];
  });
  if (changed.reduce((sum, [, text]) => sum + text.length, 0) > limits.characters) return undefined;
  const starter = starterOutlines.get(lab.starter) ?? readOutline(lab.starter);
  starterOutlines.set(lab.starter, starter);
  const student = readChangedOutline(starter, Object.fromEntries(changed));
  if (!student) return undefined;
  const known = new Set([...listNames(student), ...builtInMembers]);
  for (const tokens of starter.tokens.values()) for (const { text } of tokens) known.add(text);
  const knownNames = new Set([...known].filter(isName));
  return { starter, student, missing: findMissingMembers(starter, student), knownNames };
}

/** Replaces a general explanation with what the sources show. A test's own message is kept. */
export function explainMissingMember(sources: Sources, failure: Failure): Failure {
  const { message } = failure;
  if (!message) return failure;
  const general = [unusable, lacksMethod, notCallable].find(({ en }) => message.en.endsWith(en));
  const isAssertion = failure.code === "assertion";
  const finding =
    general || isAssertion ? findCause(sources, failure) : findSuggestion(sources, failure);
  if (!finding) return failure;
  const { text, name } = finding;
  const rest = general
    ? { en: message.en.replace(general.en, "").trim(), zh: message.zh.replace(general.zh, "") }
    : message;
  const sentences = isAssertion ? [text, rest] : [rest, text];
  return { ...failure, message: words.joinSentences(...sentences), ...(name && { member: name }) };
}

function findCause(sources: Sources, failure: Failure): Finding | undefined {
  const { at, thrown = "", expected = "", actual = "", message } = failure;
  const call = failedCall.exec(findTypeError(thrown)) ?? failedCall.exec(findTypeError(actual));
  if (call) {
    return searchEvidence(sources, (evidence) =>
      explainCall(evidence, readCalledName(call), failure),
    );
  }
  const wrongKey = findWrongKey(expected, actual);
  if (wrongKey) return wrongKey;
  const noValue = /\b(?:undefined|NaN|Function)\b/;
  const lacksValue = noValue.test(actual) && !noValue.test(expected);
  if (!lacksValue && (at || !failedRead.test(findTypeError(thrown)))) return undefined;
  const quotedNames: string[] = message?.en.match(/(?<=[.`])[\w$]+/g) ?? [];
  // A student may well delete or rename a field that the starter only suggests.
  const isCause = ({ wanted, found, isUsed }: MissingMember): boolean =>
    quotedNames.includes(wanted.name) || (found !== undefined && (!isUsed || isGetter(wanted)));
  return searchEvidence(sources, ({ missing }) =>
    describeAll(missing.filter((one) => !one.wanted.isCallable && isCause(one))),
  );
}

/** V8 words the call of an import as `(0 , _queue.add)`, and WebKit quotes a `new` at the end. */
function readCalledName([, callee = "", rest = ""]: RegExpExecArray): string | undefined {
  const expression = /^ \(evaluating 'new ([^(']{1,300})/.exec(rest)?.[1] ?? callee;
  const name = expression.replace(/^\(0 ?, (.*)\)$/, "$1").replace(/^.*\./, "");
  return isName(name) && name !== "undefined" ? name : undefined;
}

function explainCall(
  evidence: Evidence,
  name: string | undefined,
  { code, at }: Failure,
): Finding | undefined {
  const callees = evidence.missing.filter(({ wanted }) => wanted.isCallable);
  const names = name ? [name] : at && listCalls(evidence.student, at);
  if (!names) return guessCallee(callees);
  const missing = describeAll(callees.filter(({ wanted }) => names.includes(wanted.name)));
  if (missing) return missing;
  if (at) return explainOwnCall(evidence, name, at, code === "threw");
  return code === "threw" ? explainTestCall(evidence, name) : undefined;
}

/** QuickJS does not say what the test called. */
function guessCallee(callees: readonly MissingMember[]): Finding | undefined {
  const misnamed = describeAll(callees.filter(({ found, isUsed }) => found && !isUsed));
  const [method, ...others] = callees.filter(({ wanted }) => wanted.owner);
  // If several methods are gone, the student has probably chosen another design.
  if (misnamed || !method || others.length > 0) return misnamed;
  return { text: words.describePossibleCause(method) };
}

function describeAll(missing: readonly MissingMember[]): Finding | undefined {
  const [first] = missing;
  if (!first) return undefined;
  const sentences = missing.slice(0, 3).map(words.describeMissing);
  return { text: words.joinSentences(...sentences), name: first.wanted.name };
}

function explainTestCall(
  { starter, student }: Evidence,
  name: string | undefined,
): Finding | undefined {
  // An array's method is usually missing because the value is of another type, such as a Set.
  if (!name || name in Array.prototype) return undefined;
  const values = student.declarations.filter(({ scope }) => scope !== "type");
  const given = new Set(listNames(starter));
  const added = values.filter((one) => !given.has(one.name));
  const addedNames = added.map((one) => one.name);
  const isDeclared = values.some((one) => one.name === name && one.scope !== "module");
  const similar = isDeclared ? undefined : findSimilarName(name, addedNames);
  const found = added.find((one) => one.name === similar);
  const suggestion = found && words.suggestRename(name, found);
  return { text: words.joinSentences(words.describeTestCall(name), suggestion), name };
}

/** @param threwHere whether the exception surely comes from the line `at` */
function explainOwnCall(
  { student, knownNames }: Evidence,
  reported: string | undefined,
  at: Position,
  threwHere: boolean,
): Finding | undefined {
  const calls = listCalls(student, at);
  const findMeant = (call: string): string | undefined => {
    if (knownNames.has(`#${call}`)) return `#${call}`;
    return knownNames.has(call) ? undefined : findSimilarName(call, knownNames);
  };
  const name =
    reported ??
    (threwHere && calls.length === 1 ? calls[0] : calls.slice(0, limits.calls).find(findMeant));
  if (!name) return undefined;
  const suggestion = words.suggestName(findMeant(name));
  return { text: words.joinSentences(words.describeOwnCall(name), suggestion), name };
}

/** Finds a misspelled field before the property that the code could not read. */
function findMisspelledField(
  { student, knownNames }: Evidence,
  property: string,
  at: Position,
): Finding | undefined {
  const line = listLine(student, at);
  const name = line.find((_, i) => line[i - 1] === "." && line[i + 2] === property);
  if (!name || !isName(name) || knownNames.has(name)) return undefined;
  const similar = findSimilarName(name, knownNames);
  return similar ? { text: words.suggestSpelling(name, similar), name } : undefined;
}

/** These messages are right already, but the sources may show what was meant. */
function findSuggestion(sources: Sources, { message, thrown, at }: Failure): Finding | undefined {
  const [, file, name] =
    /(?<!\S)(\S{1,200}) does not export "(.*)"\.$/.exec(message?.en ?? "") ?? [];
  if (name && !thrown) {
    return searchEvidence(sources, ({ missing }) => {
      const { wanted, found } =
        missing.find(
          ({ wanted }) => wanted.scope === "module" && wanted.file === file && wanted.name === name,
        ) ?? {};
      return wanted && found && { text: words.describeFound(wanted, found), name };
    });
  }
  const property = /reads or sets “(.+?)”/.exec(message?.en ?? "")?.[1];
  if (property && at)
    return searchEvidence(sources, (evidence) => findMisspelledField(evidence, property, at));
  const unknown = /^ReferenceError: (?:Can't find variable: )?(\S+)(?: is not defined)?$/m;
  const variable = unknown.exec(thrown ?? "")?.[1];
  if (!variable || !at || !message?.en.includes("misspelled")) return undefined;
  return searchEvidence(sources, ({ student }) => suggestVariable(student, variable, at));
}

function suggestVariable({ tokens }: Outline, variable: string, at: Position): Finding | undefined {
  const inFile = tokens.get(at.file) ?? [];
  const variables = new Set<string>();
  for (const [i, { text }] of inFile.entries())
    if (inFile[i - 1]?.text !== ".") variables.add(text);
  const candidates = [...variables].filter((text) => isName(text) && !text.startsWith("#"));
  const text = words.suggestName(findSimilarName(variable, candidates));
  return text && { text };
}

/** Compares the keys of two printed values. */
function findWrongKey(expected: string, actual: string): Finding | undefined {
  if (Math.max(expected.length, actual.length) > limits.printedValue) return undefined;
  const listKeys = (printed: string): string[] => [
    ...new Set(printed.match(/(?<=^ {0,40}|[{,] )[A-Za-z_$][\w$]{0,79}(?=: )/gm)),
  ];
  const wanted = listKeys(expected);
  const got = listKeys(actual);
  const extra = got.filter((key) => !wanted.includes(key)).slice(0, limits.keys);
  // Keys with digits, such as `node1` and `node2`, are data.
  const lacking = wanted.filter((key) => !got.includes(key) && !/\d/.test(key));
  for (const name of lacking.slice(0, limits.keys)) {
    const found = findSimilarName(name, extra);
    if (found) return { text: words.describeWrongKey(name, found), name };
  }
  return undefined;
}

const listNames = ({ declarations }: Outline): string[] => declarations.map(({ name }) => name);

function listLine({ tokens }: Outline, at: Position): string[] {
  const onLine = tokens.get(at.file)?.filter(({ line }) => line === at.line) ?? [];
  return onLine.slice(0, 100).map(({ text }) => text);
}

/** Lists the functions that a line calls. */
function listCalls(outline: Outline, at: Position): string[] {
  const line = listLine(outline, at);
  const keyword = /^(?:if|for|while|switch|catch|return|async|await|function)$/;
  return line.filter((text, i) => line[i + 1] === "(" && isName(text) && !keyword.test(text));
}
