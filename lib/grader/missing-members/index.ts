/**
 * Names the missing or misnamed member behind a failure. An engine's message never says which class
 * lacks it, and QuickJS's does not even have its name, so the evidence comes from the sources.
 */
import { lacksMethod, notCallable, unusable } from "../../contract/failure-messages";
import type { Failure, Position } from "../../contract/report";
import type { Text } from "../../contract/text";
import type { Sources } from "../place";
import { findMissingMembers, type MissingMember } from "./compare";
import { readOutline, type Outline } from "./outline";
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

const failedCall = /TypeError: (?:(.{1,300}?) is )?not a (?:function|constructor)(?! or )(.*)/;
const failedRead = /TypeError: .*\b(?:undefined|not iterable)\b/;

const builtInMembers = new Set(
  [Array, String, Map, Set, Promise, Number].flatMap(({ prototype }) =>
    Object.getOwnPropertyNames(prototype),
  ),
);

/** The sources are read once for each run, and only after a failure that may be about a member. */
const evidenceCache = new WeakMap<Sources, Evidence>();

function gatherEvidence(sources: Sources): Evidence {
  const known = evidenceCache.get(sources);
  if (known) return known;
  const { lab, files } = sources;
  const texts = lab.files.map(({ path, readonly }) => {
    const text = (readonly ? undefined : files[path]) ?? lab.starter[path] ?? "";
    return [path, text] as const;
  });
  const starter = readOutline(lab.starter);
  const student = readOutline(Object.fromEntries(texts));
  const starterWords = [...starter.tokens.values()].flat().map(({ text }) => text);
  const knownNames = new Set([
    ...listNames(student),
    ...builtInMembers,
    ...starterWords.filter(isName),
  ]);
  const evidence = { starter, student, missing: findMissingMembers(starter, student), knownNames };
  evidenceCache.set(sources, evidence);
  return evidence;
}

/** No lab needs this much code, and searching it would hold up the server's other requests. */
function isTooLong({ files }: Sources): boolean {
  return Object.values(files).reduce((sum, text) => sum + text.length, 0) > 100_000;
}

/** Replaces a general explanation with what the sources show. A test's own message is kept. */
export function explainMissingMember(sources: Sources, failure: Failure): Failure {
  const { message } = failure;
  if (!message || isTooLong(sources)) return failure;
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
  const { code, at, thrown = "", expected = "", actual = "", message } = failure;
  const call = failedCall.exec(thrown) ?? failedCall.exec(actual);
  if (call) {
    const evidence = gatherEvidence(sources);
    const name = readCalledName(call);
    const missing = describeAll(findMissingCallees(evidence, name, at));
    if (missing) return missing;
    if (at) return explainOwnCall(evidence, name, at, code === "threw");
    return code === "threw" ? explainTestCall(evidence, name) : undefined;
  }
  const wrongKey = findWrongKey(expected, actual);
  if (wrongKey) return wrongKey;
  const noValue = /\b(?:undefined|NaN|Function)\b/;
  const lacksValue = noValue.test(actual) && !noValue.test(expected);
  if (!lacksValue && (at || !failedRead.test(thrown))) return undefined;
  const quotedNames: string[] = message?.en.match(/(?<=[.`])[\w$]+/g) ?? [];
  // A student may well delete a field that the starter only suggests.
  const properties = gatherEvidence(sources).missing.filter(
    ({ wanted: { isCallable, modifiers, name }, found }) =>
      !isCallable && (found || modifiers.includes("get") || quotedNames.includes(name)),
  );
  return describeAll(properties);
}

/** V8 words the call of an import as `(0 , _queue.add)`, and WebKit quotes a `new` at the end. */
function readCalledName([, callee = "", rest = ""]: RegExpExecArray): string | undefined {
  const expression = /^ \(evaluating 'new ([^(']{1,300})/.exec(rest)?.[1] ?? callee;
  const name = expression.replace(/^\(0 ?, (.*)\)$/, "$1").replace(/^.*\./, "");
  return isName(name) && name !== "undefined" ? name : undefined;
}

function findMissingCallees(
  { missing, student }: Evidence,
  name: string | undefined,
  at: Position | undefined,
): MissingMember[] {
  const callees = missing.filter(({ wanted }) => wanted.isCallable);
  const names = name ? [name] : at && listCalls(student, at);
  if (names) return callees.filter(({ wanted }) => names.includes(wanted.name));
  // If several methods are simply gone, the student has probably chosen another design.
  const methods = callees.filter(({ wanted }) => wanted.owner);
  const misnamed = callees.filter(({ found }) => found);
  return misnamed.length === 0 && methods.length === 1 ? methods : misnamed;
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
  const name = reported ?? (threwHere && calls.length === 1 ? calls[0] : calls.find(findMeant));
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
  const [, file, name] = /(\S{1,200}) does not export "(.*)"\.$/.exec(message?.en ?? "") ?? [];
  if (name && !thrown) {
    const { wanted, found } =
      gatherEvidence(sources).missing.find(
        ({ wanted }) => wanted.scope === "module" && wanted.file === file && wanted.name === name,
      ) ?? {};
    return wanted && found && { text: words.describeFound(wanted, found), name };
  }
  const property = /reads or sets “(.+?)”/.exec(message?.en ?? "")?.[1];
  if (property && at) return findMisspelledField(gatherEvidence(sources), property, at);
  const unknown = /^ReferenceError: (?:Can't find variable: )?(\S+)(?: is not defined)?$/m;
  const variable = unknown.exec(thrown ?? "")?.[1];
  if (!variable || !at || !message?.en.includes("misspelled")) return undefined;
  const inFile = gatherEvidence(sources).student.tokens.get(at.file) ?? [];
  const variables = new Set(
    inFile.flatMap(({ text }, i) => (inFile[i - 1]?.text === "." ? [] : text)),
  );
  const candidates = [...variables].filter((text) => isName(text) && !text.startsWith("#"));
  const text = words.suggestName(findSimilarName(variable, candidates));
  return text && { text };
}

/** Compares the keys of two printed values. */
function findWrongKey(expected: string, actual: string): Finding | undefined {
  const listKeys = (printed: string): string[] =>
    [...new Set(printed.match(/(?<=^ {0,40}|[{,] )[A-Za-z_$][\w$]{0,79}(?=: )/gm))].slice(0, 100);
  const [wanted, got] = [listKeys(expected), listKeys(actual)];
  const extra = got.filter((key) => !wanted.includes(key));
  // Keys with digits, such as `node1` and `node2`, are data.
  for (const name of wanted.filter((key) => !got.includes(key) && !/\d/.test(key))) {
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
