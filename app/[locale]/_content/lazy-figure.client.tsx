"use client";

import { useCallback, useRef, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Boundary } from "@/lib/ui/loading/boundary";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useIsNear } from "@/lib/ui/loading/use-is-near";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { FigureFrame } from "@/lib/ui/mdx/figure-frame";
import { useWideFigure } from "@/lib/ui/mdx/use-wide-figure";

interface LazyFigureProps {
  readonly name: string;
  readonly caption: string;
  readonly locale: Locale;
  readonly strings: { readonly text: string; readonly loading: string };
  /** See `FigureFrame`. */
  readonly room: readonly number[] | undefined;
  readonly isWide: boolean;
  /** The figure in words. */
  readonly children: ReactNode;
}

/**
 * Loads an interactive figure when the reader comes within a screen of it. Until then, and if
 * loading fails, its text alternative is shown.
 */
export function LazyFigure({
  name,
  caption,
  locale,
  strings,
  room,
  isWide,
  children,
}: LazyFigureProps) {
  const load = useCallback(async () => {
    // The list of all figures and their scripts would add over 3 kB to every lesson.
    const { loadFigure } = await import("./load-figure.client");
    return loadFigure(name);
  }, [name]);
  const ref = useRef<HTMLDivElement>(null);
  const { value: loaded, failure } = useLoaded(load, useIsNear(ref, "100%"));
  useWideFigure(ref);

  return (
    <div ref={ref} data-wide-figure={isWide ? "" : undefined}>
      <FigureFrame
        name={name}
        caption={caption}
        textLabel={strings.text}
        text={children}
        room={room}
        state={loaded ? "running" : failure ? "failed" : "waiting"}
        note={failure ? <PartFailure retry={failure.retry} /> : strings.loading}
      >
        {loaded && (
          <Boundary>
            <loaded.default locale={locale} />
          </Boundary>
        )}
      </FigureFrame>
    </div>
  );
}
