"use client";

import { createContext, use, useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { keepFitted, type ScreenKind } from "./fit";
import { PositionContext, type Position } from "./position";

/** How the lecturer arrived at the enclosing screen. It is undefined while another one is shown. */
export const VisitContext = createContext<Position | undefined>(undefined);

interface ScreenProps {
  readonly at: number;
  readonly kind: ScreenKind;
  /** The screen never starts over, because the lecturer may have typed into it. */
  readonly keepsState: boolean;
  /** The screen has a drawing or a component of the author's own, which may be sized in pixels. */
  readonly isZoomed: boolean;
  readonly children: ReactNode;
}

/**
 * One screen, which is rendered on its first visit. A lecturer who steps back finds it as they left
 * it. On any other visit it starts over, so that an answer from a rehearsal is hidden again.
 */
export function Screen({ at, kind, keepsState, isZoomed, children }: ScreenProps) {
  const position = use(PositionContext);
  const visit = position?.at === at ? position : undefined;
  const [start, setStart] = useState<{ visit: Position; key: number }>();
  if (visit && visit !== start?.visit && !(start && (keepsState || visit.isFromBehind)))
    setStart({ visit, key: (start?.key ?? 0) + 1 });
  const root = useRef<HTMLDivElement>(null);

  useLayoutEffect(() => {
    const screen = root.current;
    if (!visit || !screen) return;
    const stop = keepFitted(screen, kind);
    screen.scrollTop = visit.isFromBehind ? screen.scrollHeight : 0;
    // The terminal and the toolbar outlast a screen, and keep the focus.
    const focused = document.activeElement;
    if (!focused?.closest("[data-dock], [data-tools]") || !focused.getClientRects().length)
      screen.focus({ preventScroll: true });
    return stop;
  }, [visit, kind]);

  if (!start) return null;
  return (
    <div
      ref={root}
      className="lecture-screen"
      data-screen
      data-kind={kind}
      data-is-zoomed={isZoomed || undefined}
      hidden={!visit}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the screen can scroll
      tabIndex={0}
    >
      <div className="lecture-content">
        <VisitContext key={start.key} value={visit}>
          {children}
        </VisitContext>
      </div>
    </div>
  );
}

/** A try-it around its screens. They share its terminal, which stays alive while others are shown. */
export function TerminalScreens({ at, children }: { at: readonly number[]; children: ReactNode }) {
  const position = use(PositionContext);
  if (!position) return null;
  return (
    <div className="lecture-terminal-screens" hidden={!at.includes(position.at)}>
      {children}
    </div>
  );
}
