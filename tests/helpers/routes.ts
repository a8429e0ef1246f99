import { vi } from "vitest";
import { sessionCookie } from "@/lib/auth/session-cookie";
import type { Viewer } from "@/lib/auth/viewer";
import { processState } from "@/lib/config/process-state";
import type { Database } from "@/lib/db";
import type { Handler } from "@/lib/site/json-route";
import type { RunningServer } from "@/lib/site/startup";

interface Call {
  /** A guest if missing. */
  readonly viewer?: Viewer;
  /** Makes it a POST. */
  readonly body?: object;
  /** Path parameters, such as `{ lab: "workqueue" }`. */
  readonly params?: Record<string, string>;
  /** Such as `?lang=zh`. */
  readonly search?: string;
}

/** Calls a JSON route on a test's database, with a real session. No graders run. */
export async function callRoute(
  db: Database,
  handler: Handler,
  { viewer, body, params = {}, search = "" }: Call = {},
): Promise<{ status: number; body: Record<string, unknown> }> {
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
  const request = new Request(`http://localhost/${search}`, {
    headers,
    ...(body && { method: "POST", body: JSON.stringify(body) }),
  });
  const response = await handler(request, { params: Promise.resolve(params) });
  return { status: response.status, body: (await response.json()) as Record<string, unknown> };
}
