"use client";

// oxlint-disable-next-line reconcile/one-loader -- The server must render an island too.
import { Activity, lazy, Suspense, useMemo, useState, type ReactNode } from "react";
import { Boundary } from "../loading/boundary";
import { PartFailure } from "../loading/part-failure";
import { useHydrated } from "../primitives/use-hydrated";
import type { IslandContentProps } from "./island-content";

const IslandContent = lazy(() => import("./island-content").catch(() => ({ default: NotLoaded })));

function NotLoaded({ fallback }: IslandContentProps): ReactNode {
  return (
    <>
      <PartFailure retry={() => location.reload()} />
      {fallback}
    </>
  );
}

/** A component of the course's own, from its text's bundle. */
export function Island(props: IslandContentProps & { browserOnly?: boolean }): ReactNode {
  const isHydrated = useHydrated();
  const [isFromServer] = useState(!isHydrated && !props.browserOnly);
  // Both wrappers let the rest of the page start without the script. On the server, Suspense would
  // move a long island to the end of the HTML, where a reader without JavaScript never sees it.
  // A new element would make React discard HTML that is still waiting for its script.
  const content = useMemo(() => {
    const Wrapper = isFromServer ? Activity : Suspense;
    return (
      <Wrapper>
        <IslandContent {...props} />
      </Wrapper>
    );
  }, [isFromServer, props]);
  return <Boundary input={props.script}>{(isFromServer || isHydrated) && content}</Boundary>;
}
