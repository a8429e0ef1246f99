/**
 * Pages are the same for everybody, so they carry a variant for each track. A style sheet picks one by
 * `data-track`, which first-paint.ts sets. So nothing jumps, and a page needs no script for it.
 */
import type { ReactNode } from "react";
import type { Track } from "@/lib/contract/track";

interface Props {
  /** The ids of tracks. */
  readonly ids: readonly string[];
  readonly children: ReactNode;
}

/** Shows its children only to readers who follow one of these tracks. */
export function OnTracks({ ids, children }: Props): ReactNode {
  return <div data-on-tracks={ids.join(" ")}>{children}</div>;
}

/** Hides its children from readers who follow one of these tracks. */
export function ExceptOnTracks({ ids, children }: Props): ReactNode {
  return <div data-except-on-tracks={ids.join(" ")}>{children}</div>;
}

/** The rules for both components. A printed page is the same on every track. */
export function TrackStyles({ tracks }: { readonly tracks: readonly Track[] }): ReactNode {
  const defaults =
    ":where([data-on-tracks]){display:none}:where([data-except-on-tracks]){display:contents}";
  const rules = tracks.flatMap(({ id }) => [
    `[data-track="${id}"] [data-on-tracks~="${id}"]{display:contents}`,
    `[data-track="${id}"] [data-except-on-tracks~="${id}"]{display:none}`,
  ]);
  const css = `${defaults}@media screen{${rules.join("")}}`;
  return <style dangerouslySetInnerHTML={{ __html: css }} />;
}
