"use client";
import { createContext, use, useSyncExternalStore, type ReactNode } from "react";
import type { Classwork } from "@/lib/contract/classwork";
import type { SourceFiles } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import type { NextAction } from "@/lib/contract/track";
import type { MonacoState } from "./editor/use-monaco";
import type { Mark, Problem } from "./editor/types";
import type { PartialRunControl } from "./debug/use-partial-run";
import type { EditorFiles, FileStore } from "./file-store";
import type { Scratch } from "./scratch/use-scratch";
import type {
  AssignmentsRequest,
  CodeCopy,
  EditorSetup,
  InCluster,
  LabAssignments,
  LabOnTrack,
  Viewer,
  WorkspaceHelp,
  WorkspaceLab,
  WorkspaceServices,
} from "./types";
import type { Demonstration } from "./use-demonstration";
import type { DraftControl } from "./use-drafts";
import type { Dock } from "./dock/use-dock";
import type { Navigation } from "./use-navigation";
import type { PaneControl } from "./use-panes";
import type { Run } from "./use-run";
import type { StageProgress } from "./use-stages";
import type { SubmissionControl } from "./use-submission";
import type { Values } from "./values/use-values";

export const paneNames = ["instructions", "editor", "results", "dock"] as const;
export type PaneName = (typeof paneNames)[number];
export type DialogName =
  | "experiment"
  | "files"
  | "passed"
  | "solution"
  | "settings"
  | "shortcuts"
  | "conflict"
  | "guest"
  | "history"
  | "reset"
  | "starter";
export type GuideTab = "task" | "hints" | "lesson" | "help";

/** What the parts of the workspace share. Made once by `useWorkspaceValue`. */
export interface WorkspaceValue extends Navigation, PaneControl {
  readonly lab: WorkspaceLab;
  readonly services: WorkspaceServices;
  readonly viewer: Viewer;
  readonly progressHref: string;
  readonly next?: NextAction | undefined;
  readonly trackStep?: LabOnTrack | undefined;
  readonly position?: ReactNode;
  readonly afterChallenge?: ReactNode;
  readonly inCluster?: InCluster | undefined;
  readonly assignments?: LabAssignments | undefined;
  readonly assignmentsRequest: AssignmentsRequest;
  readonly help?: WorkspaceHelp | undefined;
  readonly copy?: CodeCopy | undefined;
  /** False on a static site, and in a copy. */
  readonly canSubmit: boolean;
  /** The next step depends on a response that has not arrived. */
  readonly isNextPending: boolean;
  readonly classwork?: Classwork | undefined;
  readonly setup: EditorSetup;
  /** A text of the lab in the reader's language. */
  readonly say: (text: Text) => string;
  readonly files: FileStore;
  /** The lab's files and the scratch test. */
  readonly editorFiles: EditorFiles;
  readonly scratch: Scratch;
  readonly partial: PartialRunControl;
  readonly isReadonly: (path: string) => boolean;
  readonly demonstration: Demonstration;
  readonly stages: StageProgress;
  /** The ids of the finished stages that the last run has failed. */
  readonly brokenStages: readonly string[];
  /** Whether the results have a card about a success, and are in front. */
  readonly showsCard: boolean;
  readonly setHasCard: (hasCard: boolean) => void;
  /** The page of the task that is shown: a stage's id, or `overview`. */
  readonly taskPage: string;
  readonly showTaskPage: (page: string) => void;
  /** Shows the instructions of a stage and opens its first unwritten function. */
  readonly goToStage: (stage: string) => void;
  readonly monaco: MonacoState;
  readonly problems: readonly Problem[];
  /** False until the code has been checked. Before that, an empty list of problems means nothing. */
  readonly isChecked: boolean;
  readonly problemsOpen: boolean;
  readonly openProblems: (open: boolean) => void;
  readonly marks: readonly Mark[];
  readonly run: Run & {
    /** Runs the tests as usual, and the open problem with this seed. */
    scoreWith(seed: number): void;
  };
  /** Whether the open problem's instructions or one of its files is shown. */
  readonly isAtOpenProblem: boolean;
  readonly submission: SubmissionControl;
  readonly submit: () => void;
  readonly drafts: DraftControl;
  /** Saves the code at once, and tells the student where it was saved. */
  readonly save: () => void;
  /** The message of the last `save`. It is cleared after a few seconds. */
  readonly saveNote: string | undefined;
  readonly format: () => void;
  /** Replaces the text of these files. The student can undo that. */
  readonly replaceFiles: (files: SourceFiles, why: "reset" | "restore") => void;
  readonly toggleTab: () => void;
  /** Says something to screen readers when they are idle. */
  readonly announce: (message: string) => void;
  readonly dock: Dock;
  readonly values: Values;
  readonly guideTab: GuideTab;
  readonly showGuide: (tab: GuideTab) => void;
  readonly dialog: DialogName | undefined;
  readonly showDialog: (dialog: DialogName | undefined) => void;
}

export const WorkspaceContext = createContext<WorkspaceValue | null>(null);

export function useWorkspace(): WorkspaceValue {
  const value = use(WorkspaceContext);
  if (!value)
    throw new Error("useWorkspace is for parts of the workspace: render them inside <Workspace>.");
  return value;
}

/** Whether the editor has this text. Unlike {@link useFiles}, it does not render on every key. */
export function useHasText(files: EditorFiles, text: SourceFiles): boolean {
  const has = (): boolean => Object.entries(files.get()).every(([path, own]) => text[path] === own);
  return useSyncExternalStore(files.subscribe, has, has);
}

export function useFiles(files: EditorFiles): SourceFiles {
  return useSyncExternalStore(files.subscribe, files.get, files.get);
}
