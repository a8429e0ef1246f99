"use client";

import { ChevronLeft, ChevronRight, Maximize, X, type IconNode } from "lucide";
import { useEffect, useEffectEvent, useMemo, useRef, type ReactNode } from "react";
import { fill } from "@/lib/i18n/fill";
import type { LectureMessages } from "@/lib/i18n/messages/lecture";
import { Icon } from "../primitives/icon";
import { VisuallyHidden } from "../primitives/visually-hidden";
import { mainId } from "../shell/skip-link";
import { commandOf, textFields, type Command } from "./keys";
import { PositionContext, usePosition } from "./position";
import { stepWithin } from "./steps";

export interface ScreenLabel {
  /** The ids of the screen's footnotes, and then of its headings, the outermost first. */
  readonly ids: readonly string[];
  /** The title of the screen's section, and of the section or lesson above it. */
  readonly section: ReactNode;
  readonly parent: ReactNode;
  /** Whether the screen itself shows the section's title. */
  readonly hasHeading: boolean;
}

interface Props {
  readonly title: string;
  readonly lessonUrl: string;
  readonly labels: readonly ScreenLabel[];
  readonly words: LectureMessages;
  /** One `Screen` for each label. */
  readonly children: ReactNode;
}

/** Fills the window with one screen of a lesson, and moves on with the keys, a clicker or its buttons. */
export function Lecture({ title, lessonUrl, labels, words, children }: Props) {
  const ids = useMemo(() => labels.map((label) => label.ids), [labels]);
  const [position, go] = usePosition(ids);
  const at = Math.min(position?.at ?? 0, labels.length - 1);
  const label = labels[at]!;
  const section = label.ids.at(-1);
  const backToLesson = section ? `${lessonUrl}#${section}` : lessonUrl;
  const isTabbing = useRef(false);
  const blank = useRef<HTMLDialogElement>(null);

  function run(command: Command): void {
    const screen = document.querySelector<HTMLElement>("[data-screen]:not([hidden])");
    if (command === "leave") {
      // The first Escape only leaves the terminal or the editor, or ends full screen.
      if (document.activeElement?.matches(textFields)) screen?.focus({ preventScroll: true });
      else if (document.fullscreenElement) toggleFullScreen();
      else location.assign(backToLesson);
    } else if (command === "fullScreen") toggleFullScreen();
    else if (command === "start") enterFullScreen();
    else if (command === "blank") blank.current?.showModal();
    else if (command === "enlarge") screen?.querySelector<HTMLElement>("[data-enlarge]")?.click();
    else {
      if ((command === "next" || command === "back") && screen && stepWithin(screen, command))
        return;
      const to = {
        next: at + 1,
        nextScreen: at + 1,
        back: at - 1,
        previousScreen: at - 1,
        first: 0,
        last: labels.length - 1,
      }[command];
      if (to !== at && labels[to]) go({ at: to, isFromBehind: command === "back" });
    }
  }

  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (event.key === "Tab") isTabbing.current = true;
    const command = commandOf(event, isTabbing.current);
    const endsBlank = blank.current?.open && !event.ctrlKey && !event.metaKey && !event.altKey;
    if (!command && !endsBlank) return;
    // The control that has the focus must not act on the key too.
    event.preventDefault();
    event.stopPropagation();
    isTabbing.current = false;
    if (endsBlank) blank.current?.close();
    else if (command) run(command);
  });

  useEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    addEventListener("keydown", (event) => onKeyDown(event), options);
    blank.current?.addEventListener("click", () => blank.current?.close(), options);
    addEventListener("pointerdown", () => (isTabbing.current = false), options);
    return () => listening.abort();
  }, []);

  const button = (command: Command, name: string, icon: IconNode) => (
    <button
      type="button"
      data-action={command}
      aria-label={name}
      title={name}
      onClick={() => run(command)}
    >
      <Icon of={icon} />
    </button>
  );

  return (
    <main id={mainId} className="lecture" aria-label={title}>
      <div className="lecture-bar">
        <p className="lecture-place" role="status" aria-atomic data-has-heading={label.hasHeading}>
          {position && (
            <>
              <span className="lecture-parent">{label.parent}</span>{" "}
              <span className="lecture-section">{label.section}</span>{" "}
              <VisuallyHidden>
                {fill(words.position, { number: at + 1, count: labels.length })}
              </VisuallyHidden>
            </>
          )}
        </p>
        <div role="group" data-tools aria-label={words.controls} className="lecture-tools">
          {button("back", words.back, ChevronLeft)}
          <span aria-hidden>{position && `${at + 1} / ${labels.length}`}</span>
          {button("next", words.next, ChevronRight)}
          {button("fullScreen", words.fullScreen, Maximize)}
          <a href={backToLesson} aria-label={words.leave} title={words.leave}>
            <Icon of={X} />
          </a>
        </div>
        <div
          className="lecture-progress"
          style={{ inlineSize: `${(100 * (at + 1)) / labels.length}%` }}
        />
      </div>
      <noscript className="lecture-content">{words.noScript}</noscript>
      <PositionContext value={position}>{children}</PositionContext>
      <dialog ref={blank} className="lecture-blank" aria-label={words.blank} />
    </main>
  );
}

function toggleFullScreen(): void {
  if (document.fullscreenElement) void document.exitFullscreen();
  else enterFullScreen();
}

/** An iPhone has no full screen, and a frame may forbid it. A lecture works without it. */
function enterFullScreen(): void {
  if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => {});
}
