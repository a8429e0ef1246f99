/** Calls to the site's API, for the steps that a test needs but is not about. */
import { randomInt } from "node:crypto";
import { type APIRequestContext, expect } from "@playwright/test";
import type { SourceFiles } from "@/lib/contract/report";

/** The server may close an idle connection just as the next request is sent on it. */
const headers = { connection: "close" };

export async function post<T = unknown>(
  client: APIRequestContext,
  url: string,
  data: object,
): Promise<T> {
  const response = await client.post(url, { data, headers, timeout: 0 });
  await expect(response).toBeOK();
  return (await response.json()) as T;
}

export interface Credentials {
  readonly email: string;
  readonly password: string;
}

/**
 * Tests share a server, so each e-mail address is new. It has digits, because random letters could
 * spell a name.
 */
export function newCredentials(): Credentials {
  return { email: `${randomInt(2 ** 47)}@example.org`, password: "tin whistle orbit lamp" };
}

/**
 * Creates an account, and signs `client` in to it. A page shares its cookies with `page.request`.
 */
export async function createAccount(
  client: APIRequestContext,
  { name = "Ada", adminToken }: { name?: string; adminToken?: string | undefined } = {},
): Promise<Credentials & { id: string }> {
  const credentials = newCredentials();
  const account = { ...credentials, name, adminToken };
  const { viewer } = await post<{ viewer: { id: string } }>(client, "/api/account", account);
  return { ...credentials, id: viewer.id };
}

/** Submits the files, and resolves to their verdict. */
export async function submit(
  client: APIRequestContext,
  files: SourceFiles,
  lab = "workqueue",
): Promise<string> {
  const { submission } = await post<{ submission: { id: string } }>(client, "/api/submissions", {
    lab,
    files,
  });
  const state = async () =>
    (await client.get(`/api/submissions/${submission.id}`, { headers })).json();
  await expect.poll(state, { intervals: [200] }).toMatchObject({ submission: { state: "graded" } });
  return ((await state()) as { submission: { verdict: string } }).submission.verdict;
}
