import { randomId } from "@/lib/browser/random-id";

const key = "reconcile-device";
let cachedId: string | undefined;

/** An id that this browser made up for itself, so that the account can tell its devices apart. */
export function deviceId(): string {
  cachedId ??= loadOrCreateId() ?? randomId();
  return cachedId;
}

/** Names a series of edits in this browser, in which each text builds on the one before it. */
export function newWriter(device = deviceId()): string {
  return `${device}.${randomId().slice(0, 8)}`;
}

/** The name under which a browser sends versions. The server adds it to each saved lineage. */
export function senderOf(device: string): string {
  return `${device}.sender`;
}

/** A sender's entry in a lineage stands for a request, not for an edit. */
export function isSender(name: string): boolean {
  return name.endsWith(".sender");
}

/** The browser of a writer. Earlier releases also used the bare id, and endings like `~2`. */
export function deviceOf(writer: string): string {
  return writer.replace(/[.~].*/, "");
}

function loadOrCreateId(): string | undefined {
  try {
    const id = localStorage.getItem(key) ?? randomId();
    localStorage.setItem(key, id);
    return id;
  } catch {
    return undefined; // Storage is refused: an id for this page will do.
  }
}
