"use client";
import { useEffect, useRef, useState } from "react";

/** The parts beside the lanes update at most this often while a run is scrubbed or played. */
const intervalMs = 70;

/** Throttles the chosen event and time. The newest values are always returned in the end. */
export function useThrottled(
  at: number,
  time: number,
): { readonly at: number; readonly time: number } {
  const [shown, setShown] = useState({ at, time });
  const latest = useRef({ at, time });
  const lastShownAt = useRef(-Infinity);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => {
    latest.current = { at, time };
    if (timer.current !== undefined) return;
    const show = () => {
      timer.current = undefined;
      lastShownAt.current = performance.now();
      setShown(latest.current);
    };
    timer.current = setTimeout(
      show,
      Math.max(0, lastShownAt.current + intervalMs - performance.now()),
    );
  }, [at, time]);
  useEffect(
    () => () => {
      clearTimeout(timer.current);
      timer.current = undefined;
    },
    [],
  );
  return shown;
}
