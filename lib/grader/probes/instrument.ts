/** Compiles a lab's files with probes, which call `__probe` (recorder.ts) and keep all lines. */
import { LRUCache } from "lru-cache";
import ts from "typescript";
import type { Site, Watch } from "../../contract/inspection";
import type { SourceFiles } from "../../contract/report";
import { compile, type CompiledFor, type CompileResult, type CheckedFile } from "../compile";
import { hasModifier } from "../compile/declarations";
import type { Emitted } from "../compile/emit";
import { positionOf } from "../compile/parse";
import { renameRedeclared } from "./redeclared";
import {
  describeSite,
  findSites,
  type FoundSite,
  identifySite,
  listNodes,
  type Result,
} from "./sites";
import { findSteps, type FoundStep } from "./steps";
import { findVariables, isOnlyRead, type Variables } from "./variables";
import { Wrapper } from "./wrapper";

export type ProbedResult = CompileResult & { readonly sites: readonly Site[] };

interface ProbedFile {
  readonly emitted: Emitted;
  readonly sites: readonly Site[];
}

/** When a student picks another line, only that line's file has to be compiled again. */
const probedFileCache = new LRUCache<string, ProbedFile>({ max: 100 });

/** Read-only files have no sites. `lab.rounds` must be set, as it is in a browser. */
export function compileWithProbes(
  files: SourceFiles,
  lab: CompiledFor,
  watch: Watch | undefined,
): ProbedResult {
  const sites: Site[] = [];
  const result = compile(files, { ...lab, skipsLanguageHints: true }, (file) => {
    const fileWatch = watch?.site.startsWith(`${file.path}:`) ? watch : undefined;
    const key = JSON.stringify([
      file,
      lab.rounds,
      sites.length,
      fileWatch?.site,
      fileWatch?.inputs,
    ]);
    const probed = probedFileCache.get(key) ?? probeFile(file, sites.length, fileWatch);
    probedFileCache.set(key, probed);
    sites.push(...probed.sites);
    return probed.emitted;
  });
  return { ...result, sites };
}

function probeFile(file: CheckedFile, firstIndex: number, watch: Watch | undefined): ProbedFile {
  // The compiler's own tree has no parent pointers.
  const source = ts.createSourceFile(file.path, file.text, ts.ScriptTarget.ESNext, true);
  const wrapper = new Wrapper();
  const sites: Site[] = [];
  for (const node of listNodes(source)) {
    if (ts.isClassLike(node)) exposePrivateFields(wrapper, node);
    // An inspection starts by itself, so it must not pause in the developer tools.
    if (ts.isDebuggerStatement(node)) wrapper.wrapStatement(node, "if(false)");
    if (file.isGiven) continue;
    for (const site of findSites(node)) {
      const index = firstIndex + sites.length;
      sites.push(describeSite(site));
      countVisits(wrapper, site, index);
      if (identifySite(site) === watch?.site) watchSite(wrapper, site, index, watch);
    }
  }
  return { emitted: file.emit(wrapper.edits), sites };
}

function countVisits(wrapper: Wrapper, { anchor }: FoundSite, index: number): void {
  const count = `__probe.visits[__probe.lastSite=${index}]++`;
  if (ts.isExpression(anchor)) wrapper.wrapExpression(anchor, `(${count},`, ")");
  else wrapper.wrapStatement(anchor, `${count};`);
}

function watchSite(wrapper: Wrapper, site: FoundSite, index: number, { inputs }: Watch): void {
  const { kind, anchor, parts, result } = site;
  const variables = inputs ? { uses: [], used: inputs, others: [] } : findVariables(parts, anchor);
  const { used, others } = variables;
  const readers = [...used, ...others].map((path) =>
    writeReader(path, anchor, used.includes(path)),
  );
  const openVisitCode = `__probe.enter(${index},[${readers.join(",")}])`;
  const enterCode = `(__probe.keepsVisit(${index})?${openVisitCode}:__probe.skippedVisit)`;
  const endWithResult = (visit: string, { kind: step, value }: Result): void =>
    wrapper.wrapExpression(value, `${visit}.end("${step}",${findLine(value)},(`, "))");
  const statement = findStatement(anchor);
  if (result && statement) {
    wrapper.wrapStatement(statement, "let __visit;");
    endWithResult(`(__visit=${enterCode})`, result);
    recordReads(wrapper, variables);
  } else if (result) {
    endWithResult(enterCode, result);
  } else if (kind === "function") {
    const failStepCode = `__visit.step("fails",${findLine(anchor)},__error)`;
    const end = `}catch(__error){throw ${failStepCode}}finally{__visit.leave()}`;
    const bindings = renameRedeclared(wrapper, anchor as ts.Block);
    wrapper.wrapStatement(anchor, `const __visit=${enterCode};try{${bindings}`, end);
    const steps = findSteps(anchor).filter((step) => inputs || step.kind === "returns");
    for (const step of steps) recordStep(wrapper, step);
  } else if (ts.isVariableStatement(anchor)) {
    wrapper.wrapStatement(anchor, `const __visit=${enterCode};`, ";__visit.leave();");
    recordReads(wrapper, variables);
  } else {
    wrapper.wrapStatement(anchor, `${enterCode}.leave();`);
  }
}

/** Finds the statement that runs a node. An arrow's expression and a class's field have none. */
function findStatement(node: ts.Node): ts.Node | undefined {
  if (ts.isFunctionLike(node) || ts.isClassLike(node)) return undefined;
  return ts.isStatement(node) ? node : findStatement(node.parent);
}

/** A probe calls no getter, but it can see what a getter returns to the statement itself. */
function recordReads(wrapper: Wrapper, { uses, used }: Variables): void {
  for (const { path, node } of uses) {
    if (ts.isPropertyAccessExpression(node) && isOnlyRead(node))
      wrapper.wrapExpression(node, `__visit.read(${used.indexOf(path)},`, ")");
  }
}

function recordStep(wrapper: Wrapper, { kind, node, value }: FoundStep): void {
  const call = `__visit.step("${kind}",${findLine(node)}`;
  if (value) wrapper.wrapExpression(value, `${call},(`, "))");
  else wrapper.wrapStatement(ts.isCatchClause(node) ? node.block : node, `${call});`);
}

function findLine(node: ts.Node): number {
  return positionOf(node.getSourceFile(), node.getStart()).line;
}

/** Writes a `Reader`. The code reads only a variable or a private field, which has no effects. */
function writeReader(path: string, anchor: ts.Node, isUsed: boolean): string {
  const names = path.split(".");
  const rootLength = isPrivateField(names[1], anchor) ? 2 : 1;
  const root = names.slice(0, rootLength).join(".");
  const keys = JSON.stringify(names.slice(rootLength));
  return `{root:${JSON.stringify(root)},read:()=>${root},keys:${keys},isUsed:${isUsed}}`;
}

function isPrivateField(name: string | undefined, from: ts.Node): boolean {
  const owner = ts.findAncestor(from, ts.isClassLike);
  if (!owner || !name?.startsWith("#")) return false;
  const member = owner.members.find((each) => each.name?.getText() === name);
  return member ? ts.isPropertyDeclaration(member) : isPrivateField(name, owner.parent);
}

/** Only code inside a class can read its `#private` fields. */
function exposePrivateFields(wrapper: Wrapper, node: ts.ClassLikeDeclaration): void {
  const readers = node.members
    .filter(ts.isPropertyDeclaration)
    .filter((field) => !hasModifier(field, ts.SyntaxKind.StaticKeyword))
    .map(({ name }) => name)
    .filter(ts.isPrivateIdentifier)
    .map(({ text }) => `"${text}":(__instance)=>__instance.${text}`);
  if (readers.length === 0) return;
  const block = `static{__probe.registerFields(this.prototype,{${readers.join(",")}})}`;
  wrapper.insert(node, node.members.pos, block);
}
