let asked = false;

/**
 * Asks the browser, once a page, not to clear this site's data when the disk fills up. Some browsers ask the
 * reader, so it is done when there is work to keep. Plain http has no such request. It is no protection
 * against Safari's seven-day limit (lib/browser/storage-expiry.ts).
 */
export async function askForLastingStorage(): Promise<void> {
  if (asked || typeof navigator === "undefined") return;
  asked = true;
  // oxlint-disable-next-line reconcile/works-over-http -- asked for, and done without where it is missing
  const storage = navigator.storage as Partial<StorageManager> | undefined;
  try {
    if (!(await storage?.persisted?.())) await storage?.persist?.();
  } catch {
    // The site also works without persistent storage.
  }
}
