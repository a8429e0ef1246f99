/** Minutes as a rough number of hours: in half hours below five, and whole hours from there on. */
export function roughHours(minutes: number): number {
  return minutes < 300 ? Math.max(1, Math.round(minutes / 30)) / 2 : Math.round(minutes / 60);
}

/** The hours of the shortest track and of the longest. */
export function findHourRange(tracks: readonly { readonly minutes: number }[]): [number, number] {
  const hours = tracks.map(({ minutes }) => roughHours(minutes));
  return [Math.min(...hours), Math.max(...hours)];
}
