"use client";
import { useSearchParams } from "next/navigation";
import { useEffect, useState } from "react";
import { DemonstrationPage } from "@/cluster/ui/demonstration/demonstration-page";
import { FreeCluster } from "@/cluster/ui/free-cluster/free-cluster";
import { showcaseOf } from "@/cluster/ui/showcase/showcases";
import { SharedRunPage, useRunFragment } from "@/cluster/ui/replay/shared-run";
import { demonstrationParameter, demonstrationPath } from "@/lib/contract/demonstration";
import { clusterStorage } from "@/lib/progress/client/attempts";
import { openRecords } from "@/lib/progress/client/reader-records";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { nextOwnStep, type StudyPlan } from "../../_progress/next-step";
import { linkAfterEnding } from "../../_progress/on-track";
import { stepLink } from "../../_progress/step-link";
import { useLearner } from "../../_progress/use-learner";
import type { TrackStages } from "./ending-stages";
import { createPartCompiler } from "./part-compiler.client";
import { loadDraft } from "./passing-files.client";
import { createServices, type ClusterUrls } from "./services.client";
import { WhyLinks } from "./why-links.client";

interface Props {
  readonly plan: StudyPlan;
  readonly urls: ClusterUrls;
  readonly hasLesson: boolean;
  readonly hasMissions: boolean;
  readonly labs: readonly string[];
  readonly trackStages: TrackStages;
}

/**
 * Reports the lab whose demonstration the URL asks for, or "". It is a component of its own,
 * because Next cannot prerender one that reads the query.
 */
function LabInQuery({ onChange }: { readonly onChange: (lab: string) => void }): null {
  const lab = useSearchParams().get(demonstrationParameter) ?? "";
  useEffect(() => onChange(lab), [lab, onChange]);
  return null;
}

export function OwnCluster({ urls, hasLesson, hasMissions, labs, plan, trackStages }: Props) {
  const { locale } = plan;
  const [services] = useState(() =>
    createServices(urls, { runsPartialSolutions: true, trackStages }),
  );
  const [compiler] = useState(() => createPartCompiler(urls, locale));
  const [storage] = useState(() => clusterStorage(openRecords));
  const learner = useLearner();
  const suggestion = stepLink(plan, nextOwnStep(plan, learner, "mission"), "tryMission");
  const isHydrated = useHydrated();
  const fragment = useRunFragment();
  const [lab, setLab] = useState<string>();
  const showcase = lab && labs.includes(lab) ? showcaseOf(lab) : undefined;
  const page = { locale, services, hasMissions, hasLesson, labs };
  return (
    <WhyLinks urls={urls} locale={locale}>
      {isHydrated && <LabInQuery onChange={setLab} />}
      {fragment ? (
        <SharedRunPage
          key={fragment}
          locale={locale}
          fragment={fragment}
          services={services}
          labs={labs}
        />
      ) : lab && showcase ? (
        <DemonstrationPage
          key={lab}
          {...page}
          lab={lab}
          showcase={showcase}
          loadDraft={loadDraft}
          next={linkAfterEnding(plan, learner, demonstrationPath(locale, lab))}
        />
      ) : (
        <FreeCluster
          {...page}
          storage={storage}
          compiler={compiler}
          suggestion={suggestion}
          mayStart={lab !== undefined}
        />
      )}
    </WhyLinks>
  );
}
