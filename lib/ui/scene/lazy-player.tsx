"use client";

import { type ReactNode, useRef } from "react";
import { Boundary } from "@/lib/ui/loading/boundary";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useIsNear } from "@/lib/ui/loading/use-is-near";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import type { AnyPlayerProps } from "./any-player";

const loadPlayer = () => import("./any-player");

/** Shows the server's still picture, and replaces it with the player when it comes into view. */
export function LazyPlayer({
  children,
  ...props
}: AnyPlayerProps & { readonly children: ReactNode }) {
  const ref = useRef<HTMLDivElement>(null);
  const { value: loaded, failure } = useLoaded(loadPlayer, useIsNear(ref, "0px"));
  return (
    <div ref={ref} data-state={loaded ? "running" : "waiting"}>
      {loaded ? (
        <Boundary>
          <loaded.default {...props} />
        </Boundary>
      ) : (
        children
      )}
      {failure && <PartFailure retry={failure.retry} />}
    </div>
  );
}
