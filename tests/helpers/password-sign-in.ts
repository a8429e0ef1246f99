import assert from "node:assert/strict";

/** The `Cookie` header that a browser sends after this response. */
export const cookiesOf = (response: Response): string =>
  response.headers
    .getSetCookie()
    .map((cookie) => cookie.split(";")[0])
    .join("; ");

/** Signs in to a running site without a browser, and returns the session's `Cookie` header. */
export async function signInWithPassword(
  site: string,
  { email, password }: { email: string; password: string },
): Promise<string> {
  const form = await fetch(`${site}/api/auth/csrf`, { headers: { connection: "close" } });
  const { csrfToken } = (await form.json()) as { csrfToken: string };
  const response = await fetch(`${site}/api/auth/callback/credentials`, {
    method: "POST",
    headers: { cookie: cookiesOf(form), connection: "close" },
    body: new URLSearchParams({ email, password, csrfToken, json: "true" }),
  });
  assert.ok(response.ok, `Signing in failed: ${response.status} ${await response.text()}`);
  return cookiesOf(response);
}
