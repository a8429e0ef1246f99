/** Helpers to call one filter or the router directly, without a server around it. */
import type { Filter, HttpRequest, HttpResponse, RequestContext, UserInfo } from "@reconcile/api";
import { answerOf, type Answer } from "./scene";
import type { Context } from "./student";

export const alice: UserInfo = {
  username: "alice",
  uid: "u-1",
  groups: ["devs", "system:authenticated"],
  extra: { scopes: ["read"] },
};

export const ok: HttpResponse = { status: 200, headers: {}, body: "" };

/** The context of a request that has passed authentication. */
export function contextOf(t: Context, sent: HttpRequest, user: UserInfo = alice): RequestContext {
  return { audit: {}, info: t.student.request_info.requestInfoOf(sent), user };
}

/** Sends a request through a filter. `passed` has the requests that reached the next handler. */
export async function through(
  filter: Filter,
  sent: HttpRequest,
  context: RequestContext,
): Promise<{ answer: Answer; passed: HttpRequest[] }> {
  const passed: HttpRequest[] = [];
  const response = await filter(async (one) => {
    passed.push(one);
    return ok;
  })(sent, context);
  return { answer: answerOf(response ?? "no response: is a return missing?"), passed };
}
