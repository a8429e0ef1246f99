/**
 * Rejects if `work` takes longer than `ms`. The work itself goes on, so use this only for something
 * that cannot be aborted.
 * @param peer the subject of the error's message
 */
export function withDeadline<T>(work: Promise<T>, ms: number, peer: string): Promise<T> {
  return new Promise((resolve, reject) => {
    const expire = () => reject(new Error(`${peer} did not answer within ${ms / 1000} s.`));
    const timer = setTimeout(expire, ms);
    void work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
