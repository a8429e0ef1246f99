import { useEffect, useState } from "react";
import type { ConsoleStore } from "../store/store";

/**
 * Pauses the cluster's clock while the student is idle, so that thinking doesn't use up the attempt's time.
 * The next input starts it again. Returns whether this hook has paused the clock.
 * @param lastInput a number that changes with each input. While it is undefined, the clock runs on.
 * @param idleTime in real ms
 * @param isAway whether the page shows an earlier moment or a branch. An input there doesn't start the clock.
 */
export function useIdlePause(
  store: ConsoleStore,
  lastInput: number | undefined,
  isPaused: boolean,
  idleTime: number,
  isAway: boolean,
): boolean {
  const [inputBeforePause, setInputBeforePause] = useState<number>();
  useEffect(() => {
    if (isPaused || lastInput === undefined) return;
    const timer = setTimeout(() => {
      setInputBeforePause(lastInput);
      store.setPace({ isPaused: true });
    }, idleTime);
    return () => clearTimeout(timer);
  }, [store, lastInput, isPaused, idleTime]);
  const [wasPaused, setWasPaused] = useState(isPaused);
  if (wasPaused !== isPaused) {
    setWasPaused(isPaused);
    if (!isPaused) setInputBeforePause(undefined);
  }
  useEffect(() => {
    if (!isAway && inputBeforePause !== undefined && inputBeforePause !== lastInput)
      store.setPace({ isPaused: false });
  }, [store, inputBeforePause, lastInput, isAway]);
  return inputBeforePause !== undefined;
}
