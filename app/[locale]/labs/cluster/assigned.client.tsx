"use client";
import { useState } from "react";
import type { AssignedProps } from "@/cluster/ui/assigned/assigned-console";
import { AssignedMissionPage } from "@/cluster/ui/assigned/assigned-mission";
import { assignmentServer } from "./class-servers.client";
import { createServices } from "./services.client";
import type { ClusterSetup } from "./setup.server";
import { createSourceServices } from "./source.client";
import { useClassRoute } from "./unsent-class-work.client";
import { WhyLinks } from "./why-links.client";

export interface AssignedPageProps extends Pick<
  AssignedProps,
  "locale" | "mission" | "back" | "isWithheld" | "afterPass" | "ask" | "notes"
> {
  /** The route of the student's assignment. */
  readonly url: string;
  readonly owner: string;
}

export function AssignedClient({
  setup,
  url,
  ...props
}: AssignedPageProps & { readonly setup: ClusterSetup }) {
  const [stableProps] = useState(() => ({
    // A refresh of the page brings a new object, which would restart the cluster.
    mission: props.mission,
    services: createServices(setup.urls),
    source: {
      ...createSourceServices(setup.urls, setup.source, props.locale),
      scope: props.owner,
    },
    server: assignmentServer(url, props.locale),
  }));
  useClassRoute(url, props.owner);
  return (
    <WhyLinks urls={setup.urls} locale={props.locale}>
      <AssignedMissionPage {...props} {...stableProps} />
    </WhyLinks>
  );
}
