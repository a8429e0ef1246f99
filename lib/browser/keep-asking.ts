const retryMs = 5_000;

/**
 * Repeats a request until it succeeds, for a caller that must not take a failure for an empty
 * response. Returns the function that stops it. A response that arrives after that is dropped.
 * @param ask resolves to undefined, or rejects, if the request has failed
 */
export function keepAsking<T>(
  ask: () => Promise<T | undefined>,
  onResponse: (response: T) => void,
  onFailure?: () => void,
): () => void {
  let isStopped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function cancelRetry(): void {
    clearTimeout(timer);
    window.removeEventListener("online", attempt);
  }

  function settle(response?: T): void {
    if (isStopped) return;
    if (response !== undefined) return onResponse(response);

    timer = setTimeout(attempt, retryMs);
    window.addEventListener("online", attempt);
    onFailure?.();
  }

  function attempt(): void {
    cancelRetry();
    ask().then(settle, () => settle());
  }

  attempt();
  return () => {
    isStopped = true;
    cancelRetry();
  };
}
