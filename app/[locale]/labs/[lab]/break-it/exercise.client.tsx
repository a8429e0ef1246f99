"use client";
import { type ReactNode, useEffect, useState, useSyncExternalStore } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import {
  type BreakIt,
  breakItId,
  type Bug,
  createRefusal,
  listFirstBugs,
} from "@/lib/contract/break-it";
import { evidenceOf } from "@/lib/contract/evidence";
import type { StageReference } from "@/lib/contract/split-stages";
import { areFinished, computeLabStatus, findPass } from "@/lib/contract/stage-status";
import * as breakIt from "@/lib/i18n/messages/break-it";
import * as challenges from "@/lib/i18n/messages/challenges";
import { breakItKey } from "@/lib/contract/work-items";
import { pageItems } from "@/lib/progress/client/items/page-items";
import { readerProgress } from "@/lib/progress/client/reader";
import { useAccountId } from "@/lib/progress/client/use-account-id";
import { useReader } from "@/lib/progress/client/use-reader";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Select } from "@/lib/ui/primitives/select";
import { mainId } from "@/lib/ui/shell/skip-link";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { useItems } from "@/lib/ui/workspace/use-items";
import {
  isLedByClass,
  isLocked,
  isSamePage,
  nextStep,
  type StudyPlan,
} from "../../../_progress/next-step";
import { labOnTrack, nextAction } from "../../../_progress/on-track";
import { useLearner } from "../../../_progress/use-learner";
import type { Position } from "../../../_tracks/positions";
import { TrackPosition } from "../../../_tracks/track-position";
import labStyles from "../lab.module.css";
import { useAssignments } from "../use-assignments.client";
import styles from "./break-it.module.css";
import { findWarnings, listHiddenFiles, offerBugs, removeFiles, type Student } from "./scope";
import { findSkipTarget } from "./skip";
import { StartPage } from "./start-page";
import { isRefusal, useFaultyVersion } from "./use-faulty-version";
import { BreakItWorkspace, type BreakItWorkspaceProps } from "./workspace.client";

interface Props extends Pick<BreakItWorkspaceProps, "locale" | "grader" | "setup"> {
  readonly title: string;
  /** The lab whose component has the bug. */
  readonly parent: {
    readonly id: string;
    readonly title: string;
    readonly stages: readonly StageReference[];
    /** The ids of the stages up to its milestone, if it has one. */
    readonly basics: readonly string[] | undefined;
  };
  readonly ownUrl: string;
  readonly bugs: readonly (Pick<Bug, "number" | "neededStages" | "resemblesExperiment"> & {
    readonly url: string;
  })[];
  readonly stagesByFile: BreakIt["stagesByFile"];
  readonly plan: StudyPlan;
  readonly positions: readonly Position[];
  /** The instructions. */
  readonly children: ReactNode;
}

const ownBugValue = "own";

const neverChanges = () => () => {};
const bugInUrl = (): string | null => new URLSearchParams(location.search).get("bug");

interface LoadingStudent extends Student {
  /** On a track, an assignment decides which bug opens, so this waits for the assignments. */
  readonly isKnown: boolean;
  /** The request for the assignments has been answered, or has failed. */
  readonly hasAsked: boolean;
}

function useStudent({ parent, locale }: Props, isOnTrack: boolean): LoadingStudent {
  const { evidence } = useReader();
  const status = computeLabStatus(parent, evidence);
  const { assignments, request } = useAssignments(breakItId(parent.id), locale, useAccountId());
  const hasMilestone = parent.basics !== undefined && areFinished(status, parent.basics);
  const isKnown = !isOnTrack || request === "answered";
  const hasAsked = request !== "waiting";
  const isAssigned = assignments !== undefined;
  return { isKnown, hasAsked, status, isOnTrack, hasMilestone, isAssigned };
}

/** Lets the reader's track continue without the exercise. If storing fails, the next visit tries again. */
function recordRefusal(lab: string): void {
  void readerProgress()
    .then((progress) => progress.recordEvidence(breakItId(lab), [createRefusal()]))
    .catch(() => undefined);
}

/** Asks before it fetches the faulty version, because the server may record that as a view of the reference solution. */
export function BreakItExercise(props: Props): ReactNode {
  const { locale, title, parent, plan, positions } = props;
  const words = breakIt[locale];
  const { viewer, evidence } = useReader();
  const passOf = (lab: string) => findPass(evidenceOf(evidence, lab));

  const learner = useLearner();
  const trackStep = labOnTrack(plan, learner, parent.id, "break-it");
  const isOnTrack = trackStep !== undefined;
  const here = { kind: "break-it", id: parent.id } as const;

  const student = useStudent(props, isOnTrack);
  const step = nextStep(plan, learner);
  const isForClass = student.isAssigned || isLedByClass(learner);
  const leadsOn = isForClass ? !(step && isSamePage(step, here)) : trackStep?.isDone;
  const next = leadsOn ? nextAction(plan, learner, here) : undefined;

  const { isLoaded, texts } = useItems(pageItems);
  const agreedReader = texts[breakItKey(parent.id)];
  const readerId = viewer?.id ?? "guest";
  const isReaderKnown = viewer !== undefined;
  // A student who would be refused is told so at once, without the question.
  const needsNoQuestion = passOf(parent.id) === "verified" || isLocked(here, learner);
  const hasStarted = isReaderKnown && (agreedReader === readerId || needsNoQuestion);

  const linkedBug = useSyncExternalStore(neverChanges, bugInUrl, () => null);
  const [pickedBug, pick] = useState<string>();
  const chosen = props.bugs.find(({ number }) => String(number) === (pickedBug ?? linkedBug));
  const { bugs, hasOwn } = offerBugs(props.bugs, student, chosen);
  const url = chosen?.url ?? (hasOwn ? props.ownUrl : listFirstBugs(bugs)[0]?.url);
  const [loaded, retry] = useFaultyVersion(hasStarted && student.isKnown ? url : undefined);

  const isWithheld = isOnTrack && isRefusal(loaded);
  useEffect(() => {
    if (isWithheld) recordRefusal(parent.id);
  }, [isWithheld, parent.id]);

  function choose(value: string): void {
    pick(value);
    history.replaceState(
      history.state,
      "",
      value === ownBugValue ? location.pathname : `?bug=${value}`,
    );
  }

  if (typeof loaded !== "object" || isRefusal(loaded)) {
    const waiting = hasStarted ? "loading" : "asking";
    const { spoils, isRecorded } = findWarnings(bugs, student, chosen);
    // No warning appears before it is known to apply. The server records nothing about a guest.
    const isInformed = isReaderKnown && isLoaded && student.hasAsked;
    const warnings = {
      spoils: isInformed && spoils,
      isRecorded: isInformed && viewer !== null && isRecorded,
    };

    return (
      <StartPage
        locale={locale}
        title={title}
        parent={parent}
        positions={positions}
        isOnTrack={isOnTrack}
        warnings={warnings}
        next={next}
        state={url === undefined && student.isKnown ? "early" : (loaded ?? waiting)}
        onStart={
          isInformed ? () => pageItems.set({ [breakItKey(parent.id)]: readerId }) : undefined
        }
        skipHref={trackStep && findSkipTarget(plan, learner, trackStep.number)}
        onRetry={retry}
      />
    );
  }

  const isExposed = (bug?: number) => passOf(breakItId(parent.id, bug)) !== undefined;
  const option = (name: string, bug?: number) => ({
    value: String(bug ?? ownBugValue),
    label: isExposed(bug) ? words.bugs.exposed(name) : name,
  });

  const openBugs = bugs.filter(({ number }) => loaded.openBugs.includes(number));
  const unexposed = openBugs.filter(({ number }) => number !== loaded.bug && !isExposed(number));
  const another = unexposed.find(({ number }) => number > (loaded.bug ?? 0)) ?? unexposed[0];
  const { nextBug, others } = challenges[locale].breakIt;

  const nextSteps = (
    <>
      {loaded.source && (
        <p>
          <a href={loaded.source} target="_blank" rel="noreferrer">
            {words.source}
          </a>
        </p>
      )}
      <div className={styles.row}>
        {next && <NextButtons size="small" next={next} />}
        {another && (
          <Button
            size="small"
            kind={isOnTrack || isForClass ? "secondary" : "primary"}
            onClick={() => choose(String(another.number))}
          >
            {nextBug}
          </Button>
        )}
        {!isOnTrack && (
          <LinkButton size="small" href={`/${locale}/course#challenges`}>
            {others}
          </LinkButton>
        )}
      </div>
    </>
  );

  const isOwn = loaded.bug === undefined;
  const options = [
    ...((viewer && hasOwn) || isOwn ? [option(words.bugs.own)] : []),
    ...openBugs.map(({ number }) => option(words.bugs.numbered(number), number)),
  ];
  const hiddenFiles = listHiddenFiles(props.stagesByFile, loaded, student);

  return (
    <main id={mainId} tabIndex={-1} className={labStyles.page}>
      <BreakItWorkspace
        key={[loaded.lab.id, ...hiddenFiles].join()}
        lab={removeFiles(loaded.lab, hiddenFiles)}
        parentId={parent.id}
        locale={locale}
        grader={props.grader}
        setup={props.setup}
        next={next}
        trackStep={trackStep}
        position={<TrackPosition positions={positions} isCompact />}
        afterChallenge={nextSteps}
      >
        <Select
          label={words.bugs.label}
          options={options}
          value={String(loaded.bug ?? ownBugValue)}
          onValueChange={choose}
        />
        <p className={styles.note}>
          {!isStaticSite() && (isOwn ? words.bugs.ownNote : words.bugs.practiceNote)}
        </p>
        {props.children}
      </BreakItWorkspace>
    </main>
  );
}
