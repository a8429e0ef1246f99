import { vi } from "vitest";
import { sessionCookie } from "@/lib/auth/session-cookie";
import type { Viewer } from "@/lib/auth/viewer";
import { processState } from "@/lib/config/process-state";
import type { Database } from "@/lib/db";
import type { Handler } from "@/lib/site/json-route";
import type { RunningServer } from "@/lib/site/startup";

interface Call {
  /** A guest if missing. */
  readonly viewer?: Viewer | undefined;
  /** Makes it a POST. */
  readonly body?: object;
  /** Path parameters, such as `{ lab: "workqueue" }`. */
  readonly params?: Record<string, string>;
  /** Such as `?lang=zh`. */
  readonly search?: string;
}

/** Makes a test's database the site's, and returns a request with a real session. No graders run. */
export async function requestFrom(
  db: Database,
  { viewer, body, search = "" }: Call,
): Promise<Request> {
  vi.stubEnv("NEXTAUTH_SECRET", "a secret that is only for tests, 1");
  vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");
  processState.database = db;
  processState.server = Promise.resolve({} as RunningServer);
  const headers = new Headers({ "content-type": "application/json", "x-forwarded-proto": "http" });
  if (viewer) {
    const { sessionVersion } = await db.user.findUniqueOrThrow({ where: { id: viewer.id } });
    const { name, value } = await sessionCookie({ userId: viewer.id, sessionVersion }, false);
    headers.set("cookie", `${name}=${value}`);
  }
  return new Request(`http://localhost/${search}`, {
    headers,
    ...(body && { method: "POST", body: JSON.stringify(body) }),
  });
}

/** Calls a JSON route. See {@link requestFrom}. */
export async function callRoute(
  db: Database,
  handler: Handler,
  call: Call = {},
): Promise<{ status: number; body: Record<string, unknown> }> {
  const params = Promise.resolve(call.params ?? {});
  const response = await handler(await requestFrom(db, call), { params });
  return { status: response.status, body: (await response.json()) as Record<string, unknown> };
}
