"use client";

import type { Viewer } from "@/lib/auth/viewer";
import { noteSignedIn } from "@/lib/progress/client/reader";

// Calls next-auth's routes directly, because its client library is larger than the page.

/**
 * Returns the URL that next-auth redirects to, or null if the browser did not send the CSRF cookie
 * back.
 */
export async function postToAuth(
  path: string,
  fields: Record<string, string>,
): Promise<URL | null> {
  // It retries once, because two tabs that open at the same moment replace each other's cookie.
  return (await tryPost(path, fields)) ?? tryPost(path, fields);
}

async function tryPost(path: string, fields: Record<string, string>): Promise<URL | null> {
  const { csrfToken } = await readJson<{ csrfToken: string }>(await fetch("/api/auth/csrf"));
  const body = new URLSearchParams({
    // next-auth copies this URL into a cookie, which has no room for a shared run.
    callbackUrl: location.origin + location.pathname,
    ...fields,
    csrfToken,
    json: "true",
  });
  const response = await fetch(`/api/auth/${path}`, {
    method: "POST",
    body,
    headers: { "content-type": "application/x-www-form-urlencoded" },
  });
  const url = new URL((await readJson<{ url: string }>(response)).url, location.href);
  return url.searchParams.has("csrf") ? null : url;
}

/** next-auth sends refusals as JSON too. Anything else comes from a failing server or a proxy. */
async function readJson<T>(response: Response): Promise<T> {
  if (!response.headers.get("content-type")?.includes("json"))
    throw new Error(`${response.url}: ${response.status}`);
  return (await response.json()) as T;
}

/** Whether this browser has a session: the one proof that signing in worked. */
export async function isSignedIn(): Promise<boolean> {
  const { viewer } = await readJson<{ viewer: Pick<Viewer, "id" | "name" | "email"> | null }>(
    await fetch("/api/viewer"),
  );
  if (viewer) noteSignedIn({ id: viewer.id, name: viewer.name || viewer.email });
  return viewer !== null;
}
