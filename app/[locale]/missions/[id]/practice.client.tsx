"use client";
import { useState, type ReactNode } from "react";
import { MissionConsole } from "@/cluster/ui/mission-page/mission-console";
import type { LinkedMission } from "@/cluster/ui/common/mission-data";
import { SharedRunPage, useRunFragment } from "@/cluster/ui/replay/shared-run";
import { isMissionDone } from "@/lib/contract/mission";
import { attemptStorage } from "@/lib/progress/client/attempts";
import { openRecords } from "@/lib/progress/client/reader-records";
import { withCompleted, type StudyPlan } from "../../_progress/next-step";
import { nextAction } from "../../_progress/on-track";
import { stepLink } from "../../_progress/step-link";
import { useLearner } from "../../_progress/use-learner";
import { createServices } from "../../labs/cluster/services.client";
import type { ClusterSetup } from "../../labs/cluster/setup.server";
import { createSourceServices } from "../../labs/cluster/source.client";
import { WhyLinks } from "../../labs/cluster/why-links.client";
import { anotherMission } from "./after-mission";

interface Props {
  readonly plan: StudyPlan;
  readonly mission: LinkedMission;
  readonly setup: ClusterSetup;
  readonly labs: readonly string[];
  /** The ids of the missions whose difficulty suits a learner who has solved this one. */
  readonly fitting: readonly string[];
  /** The mission's step on the reader's track. */
  readonly position: ReactNode;
}

export function PracticeMission({ mission, setup, labs, plan, fitting, position }: Props) {
  const { locale } = plan;
  const [stableProps] = useState(() => ({
    services: createServices(setup.urls),
    source: createSourceServices(setup.urls, setup.source, locale),
    storage: attemptStorage(mission.id, openRecords),
  }));
  const learner = withCompleted(useLearner(), "mission", mission.id);
  const step = nextAction(plan, learner, { kind: "mission", id: mission.id });
  const another = step?.finished ? undefined : anotherMission(plan, learner, fitting);
  const isFirst = !plan.lessons.some(({ missions }) =>
    missions.some(({ id }) => id !== mission.id && isMissionDone(id, learner)),
  );
  const next = { step, mission: stepLink(plan, another, "anotherMission") };
  const fragment = useRunFragment();
  const { services, source } = stableProps;
  return (
    <WhyLinks urls={setup.urls} locale={locale}>
      {fragment ? (
        <SharedRunPage
          key={fragment}
          locale={locale}
          fragment={fragment}
          services={services}
          source={source}
          mission={mission}
          labs={labs}
        />
      ) : (
        <MissionConsole
          {...stableProps}
          locale={locale}
          mission={mission}
          labs={labs}
          next={next}
          isFirst={isFirst}
          position={position}
        />
      )}
    </WhyLinks>
  );
}
