"use client";
import { useState, type ReactNode } from "react";
import { FinalePage } from "@/cluster/ui/finale/finale-page";
import type { FinaleOutline } from "@/cluster/ui/finale/outlines";
import type { FinaleLab, FinaleServices } from "@/cluster/ui/finale/services";
import type { StageReference } from "@/lib/contract/split-stages";
import { isStepDone, type StepLink, type TrackProgress } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import { useReader } from "@/lib/progress/client/use-reader";
import { loadChangedFiles } from "../draft-files.client";
import { openWorker } from "../open-worker.client";
import { ownParts } from "../own-parts.client";
import { loadDraft } from "../passing-files.client";
import type { ClusterUrls } from "../services.client";
import { compileDrafts } from "./draft-parts.client";
import { zipProject, type ProjectUrls } from "./project.client";

export interface LabOutline {
  readonly id: string;
  readonly title: string;
  readonly stages: readonly (StageReference & { readonly title: string })[];
  /** The ids of the stages that make the part the student's. */
  readonly needed: readonly string[];
}

interface Props {
  readonly outline: FinaleOutline;
  readonly locale: Locale;
  readonly urls: ClusterUrls;
  readonly project: ProjectUrls;
  readonly labs: readonly LabOutline[];
  readonly track: StepLink | undefined;
  readonly toSummary: ReactNode;
  readonly freeCluster: string | undefined;
}

export function OwnFinale({ urls, project, labs, ...page }: Props): ReactNode {
  const reader = useReader();
  const [services] = useState((): FinaleServices => {
    const ids = labs.map(({ id }) => id);
    const trackStages = Object.fromEntries(labs.map(({ id, needed }) => [id, [needed]]));
    return {
      openSandbox: () =>
        openWorker(urls.frame, `${urls.assets}/finale.js`, `${urls.assets}/kit.json`),
      ownParts: () => ownParts(urls, ids, { runsPartialSolutions: true, rounds: 0, trackStages }),
      compileDrafts: (finished) => compileDrafts(urls, ids, finished),
      zipProject: (own) => zipProject(project, own, page.locale),
      loadDraft,
      loadChangedFiles: (lab) => loadChangedFiles(urls, lab),
    };
  });
  const entries = labs.map((lab) => [lab.id, describeLab(lab, reader, page.locale)]);
  return <FinalePage {...page} services={services} labs={Object.fromEntries(entries)} />;
}

function describeLab(lab: LabOutline, progress: TrackProgress, locale: Locale): FinaleLab {
  const { id, title, stages, needed } = lab;
  const href = `/${locale}/labs/${id}`;
  const linkUnfinished = (among: LabOutline["stages"]): StepLink[] =>
    among
      .filter((stage) => !isStepDone({ kind: "lab", id, stages: [stage] }, progress))
      .map((stage) => ({ label: stage.title, href: `${href}#stage-${stage.id}` }));
  const [next] = linkUnfinished(stages.filter((stage) => needed.includes(stage.id)));
  const deeper = linkUnfinished(stages.filter((stage) => !needed.includes(stage.id)));
  return { title, href, next, deeper };
}
