/** The widest gap that thinning creates between two copies, as a fraction of their age. */
const widestGap = 0.1;

/**
 * Returns the copies to delete, so that the history gets sparser with age. The newest `dense`
 * copies stay, and so does the oldest. Another one is deleted if the gap that this leaves is less
 * than a tenth of its age: 6 minutes for a copy from an hour ago, and about 2.5 hours for
 * yesterday's.
 * @param copies the copies of one lab, in any order
 */
export function surplusCopies<Copy extends { readonly why: string; readonly savedAt: number }>(
  copies: readonly Copy[],
  dense: number,
  now: number,
): readonly Copy[] {
  // Copies of ordinary typing are thinned separately, so they never displace one such as a reset's.
  return [
    copies.filter(({ why }) => why === "edit"),
    copies.filter(({ why }) => why !== "edit"),
  ].flatMap((series) => {
    const older = series.sort((a, b) => b.savedAt - a.savedAt).slice(Math.max(0, dense - 1));
    let lastKeptAt = older[0]?.savedAt ?? now;
    return older.filter(({ savedAt }, index) => {
      const next = older[index + 1];
      const crowded =
        index > 0 && next !== undefined && lastKeptAt - next.savedAt < (now - savedAt) * widestGap;
      if (!crowded) lastKeptAt = savedAt;
      return crowded;
    });
  });
}
