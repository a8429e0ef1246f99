export function split(cents: number, people: number): number[] {
  return Array.from({ length: people }, () => cents);
}
