/**
 * Chooses a flow's queues, like dealing a hand from a deck of cards (util/shufflesharding). Each
 * step divides the hash by the number of cards left, and the remainder picks one. So every hand is
 * equally likely, and the same hash always gets the same hand.
 */
export function dealHand(hash: bigint, queues: number, handSize: number): number[] {
  const deck = Array.from({ length: queues }, (_, queue) => queue);
  const hand: number[] = [];
  let rest = hash;
  while (hand.length < handSize) {
    const left = BigInt(deck.length);
    hand.push(...deck.splice(Number(rest % left), 1));
    rest /= left;
  }
  return hand;
}
