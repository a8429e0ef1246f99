"use client";

import { useEffect, useRef, useState } from "react";
import styles from "./read-mark.module.css";
import { TimeOnScreen } from "./time-on-screen";

export interface ReadStore {
  isRead(): Promise<boolean>;
  markRead(): Promise<void>;
}

/** A lesson counts as read after a quarter of its minutes, because many readers know part of it. */
const maxSpeedFactor = 4;
/** The reader must stay at the end for this long, so that a quick scroll does not count. */
const minDwellMs = 1_500;

/**
 * At the end of a lesson: records that it was read when the reader has come here and the lesson was on the screen for long enough, or when
 * they press the button.
 */
export function ReadMark({
  store,
  minutes,
  strings,
}: {
  store: ReadStore;
  /** What reading the lesson takes. */
  minutes: number;
  strings: { mark: string; done: string; failed: string };
}) {
  const [state, setState] = useState<"open" | "read" | "failed">("open");
  const endMarker = useRef<HTMLDivElement>(null);

  useEffect(() => {
    let isUnmounted = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const settle = (next: "read" | "failed") => {
      if (!isUnmounted) setState(next);
    };

    const onScreen = new TimeOnScreen();
    let atEnd = false;
    const scheduleMark = () => {
      clearTimeout(timer);
      if (!atEnd || document.hidden) return;
      timer = setTimeout(
        () =>
          void store.markRead().then(
            () => settle("read"),
            () => settle("failed"),
          ),
        Math.max(minDwellMs, (minutes * 60_000) / maxSpeedFactor - onScreen.ms),
      );
    };

    const endObserver = new IntersectionObserver((entries) => {
      // A busy page gets several entries at once, and the last is the newest.
      atEnd = entries.at(-1)?.isIntersecting ?? false;
      scheduleMark();
    });
    const onVisibilityChange = () => {
      onScreen.changed();
      scheduleMark();
    };
    document.addEventListener("visibilitychange", onVisibilityChange);

    store.isRead().then(
      (read) => {
        if (read) settle("read");
        else if (!isUnmounted && endMarker.current) endObserver.observe(endMarker.current);
      },
      () => undefined, // No storage: the button is still there, and says so when pressed.
    );

    return () => {
      isUnmounted = true;
      clearTimeout(timer);
      endObserver.disconnect();
      document.removeEventListener("visibilitychange", onVisibilityChange);
    };
  }, [store, minutes]);

  const mark = () =>
    store.markRead().then(
      () => setState("read"),
      () => setState("failed"),
    );

  return (
    <div ref={endMarker} className={styles.place}>
      {state !== "read" && (
        <button type="button" className={styles.mark} onClick={() => void mark()}>
          {strings.mark}
        </button>
      )}
      <p role="status" className={styles.status}>
        {state === "read" ? `✓ ${strings.done}` : state === "failed" ? strings.failed : ""}
      </p>
    </div>
  );
}
