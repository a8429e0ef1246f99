/**
 * Stage 2. Returns the queues that a flow may use: `handSize` distinct numbers from 0 to `queues` - 1.
 * The same hash always gets the same hand.
 */
export function dealHand(hash: bigint, queues: number, handSize: number): number[] {
  throw new Error("not written yet: dealHand");
}
