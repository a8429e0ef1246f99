/**
 * Says which stage each declaration of a student's files belongs to. The starter decides for the
 * declarations that it has, and a helper belongs to the stage that its comment names, or else to
 * the earliest that uses it. Lines that a later stage adds to a function stay with the
 * function's first stage. If the starter marks no stages, a file's code counts for every stage that
 * works on the file.
 */
import { group } from "d3-array";
import type { LabFile } from "@/lib/contract/lab";
import { openProblemFiles } from "@/lib/contract/open-problem";
import type { SourceFiles } from "@/lib/contract/report";
import { findFileStage, findNamedStage, listStageFiles } from "@/lib/contract/stage-code";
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

const keyOf = (name: string, parent = ""): string => `${parent}.${name}`;

/** The first stage that one of a declaration's comments begins with. */
function findMarkedStage(lab: ComparedLab, { tokens }: Declaration): string | undefined {
  const comments = tokens.filter(({ kind }) => kind === "comment");
  const lines = comments.flatMap(({ text }) => text.split("\n"));
  return lines.flatMap((line) => findNamedStage(lab, line) ?? [])[0];
}

/** The stage of a member's class, or else that of the file. */
function findOuterStage({ stages, fileStage }: StarterFile, { parent }: Declaration): string {
  return (parent && stages.get(keyOf(parent))) || fileStage;
}

interface StarterFile {
  readonly path: string;
  readonly fileStage: string;
  readonly sharedBy: readonly string[] | undefined;
  /** The stage of each declaration, by its key. */
  readonly stages: Map<string, string>;
}

function readStarterFile(lab: ComparedLab, file: LabFile): StarterFile {
  const { path } = file;
  const starter = {
    path,
    fileStage: findFileStage(lab, file) ?? "",
    sharedBy: findSharingStages(lab, file),
    stages: new Map<string, string>(),
  };
  for (const each of listDeclarations(tokenize(lab.starter[path] ?? ""))) {
    const stage = findMarkedStage(lab, each) ?? findOuterStage(starter, each);
    starter.stages.set(keyOf(each.name, each.parent), stage);
  }
  return starter;
}

/** Gives each helper the earliest stage that uses it, also through other helpers. */
function addHelpers(
  lab: ComparedLab,
  declarations: readonly Declaration[],
  stages: Map<Declaration, string>,
): void {
  const unplaced = declarations.filter((each) => !stages.has(each));
  const helpers = group(unplaced, ({ name }) => name);

  for (const { id } of lab.groups) {
    // The loop also visits the helpers that it appends.
    const users = declarations.filter((each) => stages.get(each) === id);
    for (const user of users) {
      for (const { text } of user.tokens) {
        for (const helper of helpers.get(text) ?? []) {
          stages.set(helper, id);
          users.push(helper);
        }
        helpers.delete(text);
      }
    }
  }
}

function splitFile(lab: ComparedLab, starter: StarterFile, text: string): StageCode[] {
  const declarations = listDeclarations(tokenize(text));
  const findInStarter = ({ name, parent }: Declaration) => starter.stages.get(keyOf(name, parent));

  const stages = new Map<Declaration, string>();
  for (const each of declarations) {
    const stage = findInStarter(each) ?? findMarkedStage(lab, each);
    if (stage !== undefined) stages.set(each, stage);
  }
  addHelpers(lab, declarations, stages);

  return declarations.map((each) => ({
    stages: starter.sharedBy ?? [stages.get(each) ?? findOuterStage(starter, each)],
    path: starter.path,
    tokens: each.tokens,
    isHelper: findInStarter(each) === undefined,
  }));
}

/** Returns a function that lists the declarations of a student's files, with their stages. */
export function createStageSplitter(lab: ComparedLab): (files: SourceFiles) => StageCode[] {
  const starters = listGradedFiles(lab).map((file) => readStarterFile(lab, file));
  return (files) => starters.flatMap((each) => splitFile(lab, each, files[each.path] ?? ""));
}
