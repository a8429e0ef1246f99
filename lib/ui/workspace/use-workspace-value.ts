"use client";
import { useCallback, useEffect, useMemo, useRef, useState, type ReactNode } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import type { Classwork } from "@/lib/contract/classwork";
import type { Evidence } from "@/lib/contract/evidence";
import { type Goals, listAskedStages, listGoals, listLostStages } from "@/lib/contract/goal";
import { openProblemFiles } from "@/lib/contract/open-problem";
import type { Stop } from "@/lib/contract/report";
import { scratchFile } from "@/lib/contract/scratch-test";
import { listStageFiles } from "@/lib/contract/stage-code";
import { computeStatus } from "@/lib/contract/stage-status";
import type { Text } from "@/lib/contract/text";
import type { NextAction } from "@/lib/contract/track";
import type { DialogName, GuideTab, WorkspaceValue } from "./context";
import { usePartialRun } from "./debug/use-partial-run";
import { useDock } from "./dock/use-dock";
import { showProblems } from "./editor/diagnostics";
import { withLanguageHints } from "./editor/language-hint-problems";
import type { Problem } from "./editor/types";
import { releaseWorkers } from "./editor/load";
import { useMonaco } from "./editor/use-monaco";
import { createFileStore } from "./file-store";
import { editorPreferences } from "./preferences";
import { stageToRunFirst } from "./results/early-view";
import { viewReport } from "./results/view";
import { lastRun } from "./run-state";
import { useScratch } from "./scratch/use-scratch";
import { withScratch } from "./scratch/with-scratch";
import { useStored } from "./stored";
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
import { useBorrowed } from "./use-borrowed";
import { asProblems, useCompileProblems } from "./use-compile-problems";
import { useDemonstration } from "./use-demonstration";
import { useDrafts } from "./use-drafts";
import { useEditCommands } from "./use-edit-commands";
import { useGoToStage } from "./use-go-to-stage";
import { useLanguageHints } from "./use-language-hints";
import { useLayout } from "./use-layout";
import { useMarks } from "./use-marks";
import { useNavigation } from "./use-navigation";
import { useOpeningPlace } from "./use-opening-place";
import { usePanes } from "./use-panes";
import { useRun } from "./use-run";
import { useStages } from "./use-stages";
import { useSubmission } from "./use-submission";
import { findShownStage, listBrokenStages, useTaskPage } from "./use-task-page";
import { useValues } from "./values/use-values";
import { useLocale, useWords } from "./words";

export interface WorkspaceInput {
  readonly lab: WorkspaceLab;
  readonly services: WorkspaceServices;
  readonly setup: EditorSetup;
  readonly viewer: Viewer;
  readonly progressHref: string;
  /** The reader's next step, unless it is a stage of this lab or the course is finished. */
  readonly next?: NextAction | undefined;
  /** Set while `next` is missing only because the reader's classes are not known. */
  readonly isNextPending?: boolean;
  /** The student's open work in all labs, once it is known. */
  readonly classwork?: Classwork | undefined;
  readonly trackStep?: LabOnTrack | undefined;
  /** "Step 4 of 17", for the header. */
  readonly position?: ReactNode;
  /** The next steps after a bug is exposed, or after the open problem has a score. */
  readonly afterChallenge?: ReactNode;
  /** By default, the goal is the assignments' stages, or else the whole lab. */
  readonly goals?: Goals;
  /** The lab's evidence in the student's records, from any device. */
  readonly evidence: readonly Evidence[];
  readonly inCluster?: InCluster | undefined;
  readonly assignments?: LabAssignments | undefined;
  readonly assignmentsRequest: AssignmentsRequest;
  readonly help?: WorkspaceHelp | undefined;
  readonly copy?: CodeCopy | undefined;
  /** @param afterGrade the id of a submission that has been graded */
  readonly reloadAssignments?: (afterGrade: string) => void;
}

/** Makes all that the parts of the workspace share. `announce` says something to screen readers. */
export function useWorkspaceValue(
  input: WorkspaceInput,
  announce: (message: string) => void,
): WorkspaceValue {
  const { services, setup, viewer, assignments, assignmentsRequest, reloadAssignments } = input;
  const { lab, goals } = useLabWithGoals(input);
  const locale = useLocale();
  const t = useWords();
  const readonlyPaths = useMemo(
    () => new Set(lab.files.flatMap((file) => (file.readonly ? [file.path] : []))),
    // A new set would restart the editor, so a change of the lab's goal must not make one.
    [lab.files],
  );
  const [files] = useState(() => createFileStore(lab.starter, readonlyPaths, lab.given, lab));
  const [editorFiles] = useState(() => withScratch(files));
  const [guideTab, showGuide] = useState<GuideTab>("task");
  const [dialog, showDialog] = useState<DialogName>();
  const [problemsOpen, openProblems] = useState(false);
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  const [preferences] = useStored(editorPreferences);

  const drafts = useDrafts(services.drafts, files);
  const run = useRun(lab, services, files);

  // A grade is judged by the assigned stages, and could look like a failure without them.
  const wantsGrades = viewer.signedIn && assignmentsRequest !== "waiting";
  const submission = useSubmission(services.submissions, wantsGrades, files.fit);
  const stages = useStages(lab, goals, files, run, submission, input.evidence, assignments?.code);
  const gradeId = stages.grade?.submission.id;
  const isAssigned = assignments !== undefined;
  useEffect(() => {
    if (gradeId && isAssigned) reloadAssignments?.(gradeId);
  }, [gradeId, isAssigned, reloadAssignments]);

  // Before hydration the preference is unknown, and a phone must not start to download Monaco.
  const wantsMonaco = useLayout() !== undefined && preferences.editor === "monaco";
  const monaco = useMonaco(
    setup,
    editorFiles,
    locale,
    { wanted: wantsMonaco, ready: drafts.loaded, readonly: readonlyPaths },
    setProblems,
  );
  useBorrowed(services, files, monaco);
  const latestRun = lastRun(run.state);

  const panes = usePanes();
  const { showPane } = panes;
  const [hasCard, setHasCard] = useState(false);
  const resultsColumn = panes.columnOf("results");
  const showsResults =
    panes.frontOf(resultsColumn) === "results" && !panes.collapsed.includes(resultsColumn);
  const dock = useDock(panes);

  const view = useMemo(() => latestRun && viewReport(lab, latestRun), [lab, latestRun]);
  const brokenStages = listBrokenStages(view);
  const partial = usePartialRun({ services, files, editorFiles, run, submission, showPane });

  const hasEditor = drafts.loaded && monaco.phase !== "loading";
  const {
    isChecked: isCompiled,
    isLoading: awaitsCompiler,
    ...checked
  } = useCompileProblems(services.runner, files, hasEditor);
  const awaitsResult = awaitsCompiler || run.state.phase === "running";
  useEffect(() => {
    if (!awaitsResult) releaseWorkers();
  }, [awaitsResult]);
  const awaitsTypes = monaco.phase === "ready" && !monaco.hasCheckedTypes;
  const compileProblems = checked.problems;
  const hints = useLanguageHints(monaco, { ...checked, locale, primer: setup.primer }, problems);

  useEffect(() => {
    if (monaco.phase === "ready") {
      showProblems(
        monaco.api,
        lab.files.map((file) => file.path),
        asProblems(compileProblems, (text) => text[locale], true),
      );
    }
  }, [monaco, lab, compileProblems, locale]);

  const hasPassed = stages.status.pass !== undefined;
  const demonstration = useDemonstration(services, latestRun?.files, view, hasPassed);

  const navigation = useNavigation(lab, showPane, monaco.phase === "ready");
  const { openFile } = navigation;
  const values = useValues(services.debugging.inspect, dock, panes, navigation);
  const marks = useMarks(lab, editorFiles, values.inspector?.test, view?.stop, latestRun?.files);
  const scratch = useScratch({ lab, services, editorFiles, monaco, ...navigation });
  useOpeningPlace(
    lab,
    files,
    drafts.loaded && run.evidence && !input.copy ? findShownStage(lab, stages) : undefined,
    navigation,
  );

  const say = useCallback((text: Text) => text[locale], [locale]);
  const [hasRun, setHasRun] = useState(false);
  const [taskPage, showTaskPage] = useTaskPage(lab, stages, { view, run: latestRun, hasRun });
  const goToStage = useGoToStage(lab, files, { openFile, showPane, showGuide, showTaskPage });

  const isAtOpenProblem =
    taskPage === lab.openProblem?.id || openProblemFiles(lab).includes(navigation.activePath);
  const firstStage = isAtOpenProblem
    ? undefined
    : stageToRunFirst(
        view,
        stages.current?.id,
        lab.files.find(({ path }) => path === navigation.activePath),
      );
  // After a goal, the task turns to the next stage by itself. The student goes on by opening its file.
  const isAtStage =
    readonlyPaths.has(navigation.activePath) ||
    listStageFiles(lab, taskPage).includes(navigation.activePath);
  const openStage =
    isAtStage && lab.groups.some(({ id }) => id === taskPage) ? taskPage : undefined;
  // Run or Submit, if pressed before the stored draft has loaded. It is carried out afterward.
  const pendingAction = useRef<"run" | "submit">(undefined);

  const start = useCallback(
    (seed?: number, scoreSeed?: number) => {
      if (!drafts.loaded) return void (pendingAction.current = "run");
      showPane("results");
      setHasRun(true);
      // Other pages compare the account's draft with the submissions, and the student may go there next.
      if (isAssigned) void services.drafts.flush();
      announce(t.run.started);
      const seeded = scoreSeed === undefined ? undefined : { seed: scoreSeed };
      const scoring = seeded ?? (isAtOpenProblem ? {} : undefined);
      run.start(seed, { firstStage, scoring, known: stages.evidence, openStage, isAssigned });
    },
    [
      run,
      firstStage,
      stages.evidence,
      openStage,
      isAtOpenProblem,
      drafts.loaded,
      isAssigned,
      services,
      showPane,
      announce,
      t,
    ],
  );

  const submit = useCallback(() => {
    if (!drafts.loaded) return void (pendingAction.current = "submit");
    if (!viewer.signedIn) return showDialog("guest");
    // The hash of a whole run of these very files; the server compares it with its own.
    const comparable = latestRun?.files === files.get() && !latestRun.report.stop;
    announce(t.submit.announce);
    showPane("results");
    submission.send(files.get(), comparable ? latestRun?.report.traceHash : undefined);
  }, [drafts.loaded, viewer.signedIn, latestRun, files, submission, showPane, announce, t]);

  useEffect(() => {
    if (!drafts.loaded || !pendingAction.current) return;
    const action = pendingAction.current;
    pendingAction.current = undefined;
    if (action === "run") start();
    else submit();
  }, [drafts.loaded, start, submit]);

  /** While a scratch test is in the editor, Run runs that. */
  function startShown(seed?: number): void {
    if (!scratch.test || navigation.activePath !== scratchFile) return start(seed);
    const title = { en: t.scratch.title, zh: t.scratch.title };
    partial.start({ title, tests: [scratch.test.id], kind: "scratch" });
  }

  const areScoresKnown = !isAssigned || (submission.isKnown && assignments.afterGrade === gradeId);
  const isNextPending =
    input.isNextPending === true || assignmentsRequest === "waiting" || !areScoresKnown;

  const edit = useEditCommands({
    files,
    drafts: services.drafts,
    readonlyPaths,
    announce,
    navigation,
  });

  return {
    ...input,
    ...edit,
    ...navigation,
    ...panes,
    lab,
    files,
    editorFiles,
    scratch,
    partial,
    brokenStages,
    drafts,
    submission,
    monaco,
    marks,
    stages,
    showsCard: hasCard && showsResults,
    setHasCard,
    isNextPending,
    demonstration,
    goToStage,
    taskPage,
    showTaskPage,
    dock,
    values,
    guideTab,
    showGuide,
    dialog,
    showDialog,
    canSubmit: !isStaticSite() && !input.copy,
    isChecked: hasEditor && isCompiled && !awaitsTypes,
    problemsOpen,
    openProblems,
    submit,
    announce,
    problems: withLanguageHints(
      problems.length > 0 || monaco.phase === "ready"
        ? problems
        : plainProblems(compileProblems, run.state, (text) => text[locale]),
      hints,
      locale,
    ),
    run: { ...run, start: startShown, scoreWith: (seed) => start(undefined, seed) },
    isAtOpenProblem,
    say,
    isReadonly: (path) => readonlyPaths.has(path) || !(path in editorFiles.get()),
  };
}

/** The lab stays the same object for as long as its goals have the same stages. */
function useLabWithGoals({ lab, goals: given, assignments, evidence }: WorkspaceInput): {
  lab: WorkspaceLab;
  goals: Goals;
} {
  const goals = useMemo(() => {
    const stages = lab.groups.map(({ id }) => id);
    return (
      given ??
      listGoals({ stages, assignments: assignments?.goals ?? [], tracks: {}, path: [] }, "")
    );
  }, [lab, given, assignments]);
  const { done } = computeStatus({ stages: lab.groups }, evidence);
  const asked = listAskedStages(goals, done).join();
  const lost = listLostStages(goals).join();
  const withGoals = useMemo(
    () => ({ ...lab, askedStages: asked.split(","), lostStages: lost ? lost.split(",") : [] }),
    [lab, asked, lost],
  );
  return { goals, lab: withGoals };
}

/** Without the full editor's TypeScript: what keeps the code from being compiled, or what a run found while it loaded it. */
function plainProblems(
  found: readonly Stop[],
  state: Parameters<typeof lastRun>[0],
  say: (text: Text) => string,
): readonly Problem[] {
  const stop = lastRun(state)?.report.stop;
  return asProblems(found.length === 0 && stop?.code === "load-error" ? [stop] : found, say, false);
}
