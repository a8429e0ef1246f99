"use client";
import { useEffect, useState } from "react";
import type { BrowserGraderOptions } from "@/lib/grader/browser/client";
import type { Locale } from "@/lib/i18n/locales";
import { useChosenTrack } from "@/lib/progress/client/chosen-track";
import { useReader, useViewer } from "@/lib/progress/client/use-reader";
import type { GuideContents } from "@/lib/ui/workspace/guide";
import type { EditorSetup, NextStep, WorkspaceLab } from "@/lib/ui/workspace/types";
import type { WorkspaceInput } from "@/lib/ui/workspace/use-workspace-value";
import { Workspace } from "@/lib/ui/workspace/workspace";
import { createServices } from "./services.client";
import { useAssignments } from "./use-assignments.client";

interface Props extends GuideContents {
  readonly lab: WorkspaceLab;
  readonly grader: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;
  readonly solutionUrl: string;
  readonly setup: EditorSetup;
  readonly locale: Locale;
  readonly next: WorkspaceInput["next"];
  /** The step after this lab in each track. A track that splits the lab has several. */
  readonly nextInTracks: readonly (NextStep & { readonly track: string })[];
  /** Id of the lab's lesson, where it comes before `next` unless it has been read. */
  readonly firstRead: string | undefined;
}

/** Joins the workspace to this browser's grader and store and to the server. */
export function LabWorkspace({
  lab,
  grader,
  solutionUrl,
  setup,
  locale,
  next,
  nextInTracks,
  firstRead,
  reports,
  instructions,
  assumes,
  hints,
  lesson,
}: Props) {
  const [services] = useState(() => createServices({ lab, grader, solutionUrl, locale }));
  const viewer = useViewer();
  const { assignments, reload } = useAssignments(lab.id, locale, viewer?.id);
  const { lessons, stages, passed } = useReader();
  const isRead = !firstRead || lessons.includes(firstRead);
  const track = useChosenTrack();
  const exits = nextInTracks.filter((each) => each.track === track);
  const exit = exits.findLast(({ afterStage }) => stages.includes(`${lab.id}/${afterStage}`));
  const isPassed = passed.includes(lab.id);
  const nextStep = (isPassed ? exits.at(-1) : (exit ?? exits[0])) ?? next;
  useEffect(() => services.start(), [services]);
  const back = `?next=${encodeURIComponent(`/${locale}/labs/${lab.id}`)}`;
  return (
    <Workspace
      lab={lab}
      services={services}
      setup={setup}
      viewer={{
        signedIn: Boolean(viewer),
        signUpHref: `/${locale}/sign-up${back}`,
        signInHref: `/${locale}/sign-in${back}`,
      }}
      progressHref={`/${locale}/progress`}
      next={isRead ? nextStep : lesson && { ...lesson, afterStage: nextStep?.afterStage }}
      unreadLesson={isRead ? undefined : lesson?.href}
      finishedStages={lab.groups.flatMap(({ id }) =>
        stages.includes(`${lab.id}/${id}`) ? [id] : [],
      )}
      assignments={assignments}
      reloadAssignments={reload}
      guide={{ instructions, assumes, hints, lesson, reports }}
    />
  );
}
