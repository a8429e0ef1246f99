import type { ReactNode } from "react";
import type { Viewer } from "@/lib/auth";
import { listGoals } from "@/lib/contract/goal";
import { computeGradeStatus, type GoalVerdict, judgeGoal } from "@/lib/contract/goal-verdict";
import { listFaultyStages } from "@/lib/contract/stages";
import type { Locale } from "@/lib/i18n/locales";
import type { SubmissionDetail } from "@/lib/progress";
import { findLab } from "@/lib/site/labs";
import { loadGoalSources } from "../../../_progress/goal-sources.server";
import { ExceptOnTracks, OnTracks } from "../../../_tracks/on-tracks";

/** A submission's verdict for a reader without a track, and for each track on which it differs. */
export interface Verdicts {
  readonly usual: GoalVerdict;
  readonly onTracks: readonly (readonly [track: string, verdict: GoalVerdict])[];
}

/** Undefined unless the submission has failed its whole lab. Only then can a goal change its verdict. */
export async function judgeOnEachTrack(
  viewer: Viewer,
  { id: submission, lab: id, report, files }: SubmissionDetail,
  locale: Locale,
): Promise<Verdicts | undefined> {
  const lab = await findLab(id);
  if (!lab || report?.verdict !== "failed") return undefined;
  const sources = await loadGoalSources(viewer, lab, locale);
  const graded = computeGradeStatus(lab.groups, report);
  const faulty = listFaultyStages(lab, files, report);
  const judge = (track: string): GoalVerdict =>
    judgeGoal(listGoals(sources, track), graded, { faulty, submission });
  const describe = ({ result, passing, left }: GoalVerdict): string =>
    JSON.stringify([result, passing, left]);
  const usual = judge("");
  const all = Object.keys(sources.tracks).map((track) => [track, judge(track)] as const);
  return { usual, onTracks: all.filter(([, verdict]) => describe(verdict) !== describe(usual)) };
}

interface Props {
  readonly verdicts: Verdicts | undefined;
  readonly render: (verdict: GoalVerdict | undefined) => ReactNode;
}

/** Renders a part of the page for the verdict that applies to the reader. */
export function ByGoal({ verdicts, render }: Props): ReactNode {
  if (!verdicts?.onTracks.length) return render(verdicts?.usual);
  const { usual, onTracks } = verdicts;
  return (
    <>
      <ExceptOnTracks ids={onTracks.map(([track]) => track)}>{render(usual)}</ExceptOnTracks>
      {onTracks.map(([track, verdict]) => (
        <OnTracks key={track} ids={[track]}>
          {render(verdict)}
        </OnTracks>
      ))}
    </>
  );
}
