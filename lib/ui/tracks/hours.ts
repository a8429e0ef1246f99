/** Minutes as a rough number of hours: in half hours below five, and whole hours from there on. */
export function roughHours(minutes: number): number {
  return minutes < 300 ? Math.max(1, Math.round(minutes / 30)) / 2 : Math.round(minutes / 60);
}
