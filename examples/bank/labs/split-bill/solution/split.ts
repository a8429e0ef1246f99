export function split(cents: number, people: number): number[] {
  if (people < 1) throw new RangeError("nobody to pay");
  const share = Math.floor(cents / people);
  const leftOver = cents % people;
  return Array.from({ length: people }, (_, person) => (person < leftOver ? share + 1 : share));
}
