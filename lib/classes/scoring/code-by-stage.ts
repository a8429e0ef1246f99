/**
 * Says which stages each declaration of a student's files belongs to. The lab's stage map decides for
 * the declarations that it has. A student's own helper belongs to the stage that its comment names,
 * or else to those of the earliest declaration that uses it. If the starter marks no stages, a file's
 * code counts for every stage that works on the file.
 */
import { group } from "d3-array";
import type { LabFile } from "@/lib/contract/lab";
import { openProblemFiles } from "@/lib/contract/open-problem";
import type { SourceFiles } from "@/lib/contract/report";
import { findFileStage, findNamedStage, listStageFiles } from "@/lib/contract/stage-code";
import { type StageMap, toDeclarationKey } from "@/lib/contract/stage-map";
import { type Declaration, listDeclarations } from "../basics/declarations";
import { type Token, tokenize } from "../basics/tokens";
import type { CatalogLab } from "../model/catalog";

export type ComparedLab = Pick<
  CatalogLab,
  "groups" | "files" | "starter" | "openProblem" | "translated"
>;

export interface StageCode {
  readonly stages: readonly string[];
  readonly path: string;
  readonly tokens: readonly Token[];
  /** The starter lacks this declaration. */
  readonly isHelper: boolean;
}

/**
 * The editable files that earn the grade. The files of the lab's open problem, an optional task,
 * are left out. Original code in them could hide a copied solution.
 */
export function listGradedFiles(lab: ComparedLab): ComparedLab["files"] {
  const ungraded = openProblemFiles(lab);
  return lab.files.filter(({ path, readonly }) => !readonly && !ungraded.includes(path));
}

/** The ids of the stages that share a file, if the starter does not say which code is whose. */
export function findSharingStages(lab: ComparedLab, file: LabFile): string[] | undefined {
  const files = listGradedFiles(lab);
  const lines = files.flatMap(({ path }) => (lab.starter[path] ?? "").split("\n"));
  const hasOneStage = file.stage !== undefined && file.lastStage === undefined && files.length > 1;
  if (hasOneStage || lines.some((line) => findNamedStage(lab, line))) return undefined;

  const sharing = lab.groups.filter(({ id }) => listStageFiles(lab, id).includes(file.path));
  return sharing.length > 1 ? sharing.map(({ id }) => id) : undefined;
}

const keyOf = ({ name, parent }: Declaration): string => toDeclarationKey(name, parent);

type StagesByDeclaration = Map<Declaration, readonly string[]>;

/** The first stage that one of a declaration's comments begins with. */
function findMarkedStages(lab: ComparedLab, { tokens }: Declaration): string[] | undefined {
  const comments = tokens.filter(({ kind }) => kind === "comment");
  const lines = comments.flatMap(({ text }) => text.split("\n"));
  const [first] = lines.flatMap((line) => findNamedStage(lab, line) ?? []);
  return first === undefined ? undefined : [first];
}

/** Gives each helper the stages of its earliest user, also through other helpers. */
function addHelpers(
  lab: ComparedLab,
  declarations: readonly Declaration[],
  stages: StagesByDeclaration,
): void {
  const unplaced = declarations.filter((each) => !stages.has(each));
  const helpers = group(unplaced, ({ name }) => name);

  for (const { id } of lab.groups) {
    // The loop also visits the helpers that it appends.
    const users = declarations.filter((each) => stages.get(each)?.[0] === id);
    for (const user of users) {
      for (const { text } of user.tokens) {
        for (const helper of helpers.get(text) ?? []) {
          stages.set(helper, stages.get(user)!);
          users.push(helper);
        }
        helpers.delete(text);
      }
    }
  }
}

function createFileSplitter(
  lab: ComparedLab,
  file: LabFile,
  stageMap: StageMap,
): (text: string) => StageCode[] {
  const { path } = file;
  const known = new Map(Object.entries(stageMap[path] ?? {}));
  const inStarter = new Set(listDeclarations(tokenize(lab.starter[path] ?? "")).map(keyOf));
  const sharedBy = findSharingStages(lab, file);
  const fileStages = [findFileStage(lab, file) ?? ""];
  const findOuterStages = ({ parent }: Declaration) =>
    (parent && known.get(toDeclarationKey(parent))) || fileStages;

  return (text) => {
    const declarations = listDeclarations(tokenize(text));
    const stages: StagesByDeclaration = new Map();
    for (const each of declarations) {
      const found = known.get(keyOf(each)) ?? findMarkedStages(lab, each);
      if (found) stages.set(each, found);
    }
    addHelpers(lab, declarations, stages);

    return declarations.map((each) => ({
      stages: sharedBy ?? stages.get(each) ?? findOuterStages(each),
      path,
      tokens: each.tokens,
      isHelper: !inStarter.has(keyOf(each)),
    }));
  };
}

/** Returns a function that lists the declarations of a student's files, with their stages. */
export function createStageSplitter(
  lab: ComparedLab,
  stageMap: StageMap,
): (files: SourceFiles) => StageCode[] {
  const splitters = listGradedFiles(lab).map((file) => ({
    path: file.path,
    split: createFileSplitter(lab, file, stageMap),
  }));
  return (files) => splitters.flatMap(({ path, split }) => split(files[path] ?? ""));
}
