/** The unread messages in the reader's classes, which the header of every page shows. */
import { Listeners } from "@/lib/browser/store";

export interface Unread {
  readonly count: number;
  /** The page of the oldest one, without the language. */
  readonly path: string;
}

const listeners = new Listeners();
let unread: Unread | undefined;
let requests = 0;

export const currentUnread = (): Unread | undefined => unread;

export const watchUnread = (listener: () => void): (() => void) => listeners.subscribe(listener);

/** If the request fails, the count stays as it is. */
export async function refreshUnread(): Promise<void> {
  const request = ++requests;
  const http = await import("./http").catch(() => undefined);
  const response = await http?.getJson<{ unread?: Unread }>("/api/classes/unread");
  if (!response || request !== requests) return;
  ({ unread } = response);
  listeners.notify();
}
