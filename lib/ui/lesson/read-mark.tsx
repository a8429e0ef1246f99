"use client";

import { useEffect, useRef, useState } from "react";
import styles from "./read-mark.module.css";
import { TimeOnScreen } from "./time-on-screen";

export interface ReadStore {
  isRead(): Promise<boolean>;
  markRead(): Promise<void>;
}

/** Nobody reads faster than four times the minutes that a lesson is said to take; many know a part of it. */
const fastest = 4;
/** A quick scroll to the foot and back is no reading. */
const momentMs = 1_500;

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
  const place = useRef<HTMLDivElement>(null);

  useEffect(() => {
    let gone = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const settle = (next: "read" | "failed") => {
      if (!gone) setState(next);
    };
    const onScreen = new TimeOnScreen();
    let atEnd = false;
    const look = () => {
      clearTimeout(timer);
      if (!atEnd || document.hidden) return;
      timer = setTimeout(
        () =>
          void store.markRead().then(
            () => settle("read"),
            () => settle("failed"),
          ),
        Math.max(momentMs, (minutes * 60_000) / fastest - onScreen.ms),
      );
    };
    const seen = new IntersectionObserver((entries) => {
      // A busy page hears of several changes at once.
      atEnd = entries.at(-1)?.isIntersecting ?? false;
      look();
    });
    const changed = () => {
      onScreen.changed();
      look();
    };
    document.addEventListener("visibilitychange", changed);
    store.isRead().then(
      (read) => {
        if (read) settle("read");
        else if (!gone && place.current) seen.observe(place.current);
      },
      () => undefined, // No storage: the button is still there, and says so when pressed.
    );
    return () => {
      gone = true;
      clearTimeout(timer);
      seen.disconnect();
      document.removeEventListener("visibilitychange", changed);
    };
  }, [store, minutes]);

  const mark = () =>
    store.markRead().then(
      () => setState("read"),
      () => setState("failed"),
    );
  return (
    <div ref={place} className={styles.place}>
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
