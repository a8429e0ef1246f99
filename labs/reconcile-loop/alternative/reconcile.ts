export function reconcile(desired: number, actual: string[]): { create: number; delete: string[] } {
  const surplus = actual.length - desired;
  return surplus < 0
    ? { create: -surplus, delete: [] }
    : { create: 0, delete: actual.slice(0, surplus) };
}
