/** The browser's storage has not responded in time. A suspended tab may be holding its lock. */
export class StorageStalled extends Error {
  constructor() {
    super("The browser's storage does not respond.");
  }
}

/**
 * Rejects with {@link StorageStalled} if `work` has not settled after `seconds`. The seconds are
 * counted one by one, so the time during which this page is blocked or asleep does not count.
 */
export function limitStall<T>(work: Promise<T>, seconds = 10): Promise<T> {
  let timer: ReturnType<typeof setTimeout>;
  const stall = new Promise<never>((_resolve, reject) => {
    function countDown(left: number): void {
      if (left === 0) reject(new StorageStalled());
      else timer = setTimeout(() => countDown(left - 1), 1_000);
    }
    countDown(seconds);
  });
  return Promise.race([work, stall]).finally(() => clearTimeout(timer));
}
