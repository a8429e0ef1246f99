/** The two requests of an LTI launch: the LMS starts a login, and then posts a signed token. */
import * as oidc from "openid-client";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { type Launch, readLaunch } from "./claims";
import { clientFor } from "./client";
import { reasonOf } from "./errors";
import { platformOf } from "./platforms";
import { issueTicket, randomSecret, redeemTicket } from "./tickets";

export const launchUrl = (origin: string) => `${origin}/api/lti/launch`;

/**
 * Answers a platform's login request with the URL to send the browser back to.
 * @param browser the value of a cookie that identifies the browser, so that only it can finish the
 * launch
 */
export async function beginLogin(
  db: Database,
  params: URLSearchParams,
  origin: string,
  browser: string,
): Promise<URL> {
  const [platform, another] = await db.ltiPlatform.findMany({
    where: { issuer: params.get("iss") ?? "", clientId: params.get("client_id") ?? undefined },
  });
  // The client id is optional, but without it the issuer must have only one registration.
  if (!platform || another) {
    throw new Problem("lti-unregistered", {
      reason: `iss ${params.get("iss") ?? "(none)"}, client_id ${params.get("client_id") ?? "(none)"}`,
    });
  }
  const nonce = randomSecret();
  const messageHint = params.get("lti_message_hint");
  return oidc.buildAuthorizationUrl(clientFor(platform), {
    scope: "openid",
    response_mode: "form_post",
    prompt: "none",
    redirect_uri: launchUrl(origin),
    login_hint: params.get("login_hint") ?? "",
    ...(messageHint !== null && { lti_message_hint: messageHint }),
    nonce,
    state: await issueTicket(db, "login", { platformId: platform.id, nonce, browser }),
  });
}

/**
 * Verifies the token that the LMS has posted: its state, signature, issuer, audience, expiry, nonce
 * and deployment. Each `state` from `beginLogin` is accepted once, so a launch cannot be replayed.
 */
export async function verifyLaunch(
  db: Database,
  form: URLSearchParams,
  origin: string,
): Promise<{ launch: Launch; browser: string }> {
  const state = form.get("state") ?? "";
  const { platformId, nonce, browser } = await redeemTicket(db, "login", state);
  const platform = await platformOf(db, { platformId });
  let launch: Launch;
  try {
    const response = new URL(`#${form}`, launchUrl(origin));
    const claims = await oidc.implicitAuthentication(clientFor(platform), response, nonce, {
      expectedState: state,
    });
    launch = readLaunch(platformId, claims);
  } catch (error) {
    throw new Problem("lti-refused", { reason: reasonOf(error) });
  }
  const deployments = platform.deployments.split(" ");
  const isRegistered = deployments.includes("*") || deployments.includes(launch.deploymentId);
  if (!isRegistered)
    throw new Problem("lti-unregistered", { reason: `deployment_id ${launch.deploymentId}` });
  const role = launch.role ?? launch.visitor;
  if (role === null) throw new Problem("lti-role");
  // A deep link request adds links to the course, which students may not do.
  const isStudent = role === "student" || role === "test-student";
  if (launch.deepLink && isStudent) throw new Problem("lti-role");
  return { launch, browser };
}
