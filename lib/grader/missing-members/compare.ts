/** Finds the names that the starter offers to the tests, and that the student's code lacks. */
import type { Declaration, Outline } from "./outline";
import { findSimilarName } from "./similar-names";

export interface MissingMember {
  /** The starter's declaration. */
  readonly wanted: Declaration;
  /** The student's declaration that seems to stand in its place. */
  readonly found?: Declaration | undefined;
  /** Whether the student's own code uses `found`, which may then be named so on purpose. */
  readonly isUsed?: boolean | undefined;
}

/** Each missing name is compared with at most this many of the student's. */
const maxNewNames = 50;

export const isStatic = ({ modifiers }: Declaration): boolean => modifiers.includes("static");
export const isGetter = ({ modifiers }: Declaration): boolean => modifiers.includes("get");
const isExported = ({ modifiers }: Declaration): boolean => modifiers.includes("export");

const isInternal = ({ name, modifiers }: Declaration): boolean =>
  /^(?:[#_]|constructor$)/.test(name) || /private|protected|abstract/.test(modifiers.join());

export function findMissingMembers(starter: Outline, student: Outline): MissingMember[] {
  const starterNames = new Set(starter.declarations.map(({ name }) => name));
  const values = student.declarations.filter(
    ({ scope }) => scope === "class" || scope === "object",
  );
  const valueNames = new Set(values.map(({ name }) => name));
  const readNames = new Set<string>();
  const usedMembers = new Set<string>();
  // `prototype` and `Object.assign(this, …)` can add any member to a class.
  let addsMembers = false;
  for (const tokens of student.tokens.values()) {
    for (const [i, { text }] of tokens.entries()) {
      if (tokens[i - 1]?.text !== ".") continue;
      readNames.add(text);
      if (tokens[i - 2]?.text === "this") usedMembers.add(text);
      addsMembers ||= text === "prototype" || (text === "assign" && tokens[i + 2]?.text === "this");
    }
  }
  // A new key that the student's own code never reads is probably meant for the tests.
  const newValues = values.filter(
    (one) => !starterNames.has(one.name) && !readNames.has(one.name) && !isInternal(one),
  );
  const exported = starter.declarations.filter(isExported).map(({ name }) => name);

  function checkMember(wanted: Declaration): MissingMember | undefined {
    const { name, owner = "" } = wanted;
    if (addsMembers || !exported.includes(owner)) return undefined;
    const members = listMembers(student, owner);
    const original = listMembers(starter, owner) ?? [];
    // An assignment in a method is listed too, so only the first declaration has the modifiers.
    const isFirst = original.find((one) => one.name === name && one.owner === owner) === wanted;
    if (!members || !isFirst) return undefined;
    const namesakes = members.filter((member) => member.name === name);
    // A field may hold a function that is written elsewhere.
    const hasSameKind = (member: Declaration): boolean =>
      wanted.isCallable ? !isGetter(member) : !member.isCallable;
    const fits = (member: Declaration): boolean =>
      hasSameKind(member) && isStatic(member) === isStatic(wanted);
    if (namesakes.some(fits)) return undefined;
    const originalNames = new Set(original.map((one) => one.name));
    const added = members.filter((member) => !originalNames.has(member.name));
    const alike = added.filter(({ isCallable }) => isCallable === wanted.isCallable);
    const found = namesakes[0] ?? findSimilar(name, alike, true);
    return { wanted, found, isUsed: found && found.name !== name && usedMembers.has(found.name) };
  }

  function checkExport(wanted: Declaration): MissingMember | undefined {
    const { name, file } = wanted;
    if (!isExported(wanted)) return undefined;
    const inFile = student.declarations.filter(
      (one) => one.file === file && one.scope === "module",
    );
    const namesake = inFile.find((one) => one.name === name);
    if (namesake && isExported(namesake)) return undefined;
    if (inFile.length === 0 || hasExportList(student, file)) return undefined;
    const added = inFile.filter((one) => isExported(one) && !starterNames.has(one.name));
    return { wanted, found: namesake ?? findSimilar(name, added, true) };
  }

  /** An object may never be meant for the tests, so only a similar name is evidence. */
  function checkKey(wanted: Declaration): MissingMember | undefined {
    const found = valueNames.has(wanted.name) ? undefined : findSimilar(wanted.name, newValues);
    return found && { wanted, found };
  }

  const checks = { class: checkMember, module: checkExport, object: checkKey, type: checkKey };
  const missing = starter.declarations
    .filter((wanted) => !isInternal(wanted))
    .flatMap((wanted) => checks[wanted.scope](wanted) ?? []);
  // An interface and its class declare the same name.
  const seen = new Set(missing.flatMap(({ wanted }) => (wanted.owner ? wanted.name : [])));
  return missing.filter(
    ({ wanted: { owner, name } }) => owner ?? (!seen.has(name) && seen.add(name)),
  );
}

function findSimilar(
  name: string,
  declarations: readonly Declaration[],
  allowsAbbreviation = false,
): Declaration | undefined {
  const names = declarations.slice(0, maxNewNames).map((one) => one.name);
  const similar = findSimilarName(name, names, allowsAbbreviation);
  return declarations.find((one) => one.name === similar);
}

/** Lists a class's own and inherited members. Undefined if it or a base class is not in the files. */
function listMembers({ classes, declarations }: Outline, name: string): Declaration[] | undefined {
  const chain = new Set([name]);
  for (const each of chain) {
    if (!classes.has(each)) return undefined;
    chain.add(classes.get(each) ?? each);
  }
  return declarations.filter(({ owner }) => owner !== undefined && chain.has(owner));
}

/** `export { … }` and `export *` may export any name. */
function hasExportList({ tokens }: Outline, file: string): boolean {
  const inFile = tokens.get(file) ?? [];
  return inFile.some(({ text }, i) => /^[{*]$/.test(text) && inFile[i - 1]?.text === "export");
}
