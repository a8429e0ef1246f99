/** LTI Dynamic Registration 1.0: the LMS and Reconcile exchange their settings themselves. */
import * as z from "zod";
import { requireRole, type Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { cleanText, spec } from "./claims";
import { fetchFromLms, reasonOf } from "./errors";
import { type Platform, platformSchema, webUrl } from "./platforms";
import { issueTicket, readTicket, redeemTicket } from "./tickets";
import { registrationRequest, toolConfigurationClaim } from "./tool";

/**
 * The LMS opens this link in a frame, without our cookies, so the link itself is the admin's
 * permission.
 */
export async function createRegistrationLink(
  db: Database,
  viewer: Viewer,
  origin: string,
): Promise<{ url: string }> {
  requireRole(viewer, "admin");
  const ticket = await issueTicket(db, "register", { adminId: viewer.id });
  return { url: `${origin}/api/lti/register?ticket=${ticket}` };
}

/**
 * Checks the link and what the LMS has added to it, without contacting anyone. Returns the LMS's
 * configuration URL.
 */
export async function checkRegistration(db: Database, params: URLSearchParams): Promise<URL> {
  const ticket = await readTicket(db, "register", params.get("ticket") ?? "").catch(linkExpired);
  const admin = { id: ticket.adminId, role: "admin", disabledAt: null };
  if ((await db.user.count({ where: admin })) === 0) throw new Problem("forbidden");
  const { data } = webUrl.safeParse(params.get("openid_configuration"));
  if (!data) throw new Problem("lti-registration-misused");
  return new URL(data);
}

function linkExpired(error: unknown): never {
  throw error instanceof Problem ? new Problem("lti-registration-expired") : error;
}

/** Uses up the link. A platform that is already registered keeps its settings. */
export async function register(
  db: Database,
  params: URLSearchParams,
  origin: string,
): Promise<Platform> {
  const configurationUrl = await checkRegistration(db, params);
  await redeemTicket(db, "register", params.get("ticket") ?? "").catch(linkExpired);
  const settings = await exchangeSettings(configurationUrl, params, origin).catch(
    (error: unknown) => {
      throw new Problem("lti-registration-failed", { reason: reasonOf(error) });
    },
  );
  const { issuer, clientId } = settings;
  return db.ltiPlatform.upsert({
    where: { issuer_clientId: { issuer, clientId } },
    create: settings,
    update: { issuer },
  });
}

const platformClaim = `${spec}/lti-platform-configuration` as const;

const configurationSchema = z.object({
  issuer: webUrl,
  authorization_endpoint: webUrl,
  registration_endpoint: webUrl,
  token_endpoint: webUrl,
  jwks_uri: webUrl,
  authorization_server: z.string().nullish(),
  [platformClaim]: z.object({ product_family_code: z.string() }),
});

const responseSchema = z.object({
  client_id: z.string(),
  [toolConfigurationClaim]: z.object({ deployment_id: z.string().nullish() }).nullish(),
});

async function exchangeSettings(configurationUrl: URL, params: URLSearchParams, origin: string) {
  const token = params.get("registration_token");
  const headers = {
    accept: "application/json",
    ...(token && { authorization: `Bearer ${token}` }),
  };
  const configuration = await fetchFromLms(configurationUrl.href, { headers });
  const lms = configurationSchema.parse(await configuration.json());
  // Accounts are keyed by issuer, so one server must not be able to register in another's name.
  if (new URL(lms.issuer).origin !== configurationUrl.origin)
    throw new Error(`${configurationUrl.origin} claims to be the issuer ${lms.issuer}`);
  const isCanvas = lms[platformClaim].product_family_code === "canvas";
  const response = await fetchFromLms(lms.registration_endpoint, {
    method: "POST",
    headers: { ...headers, "content-type": "application/json" },
    body: JSON.stringify(registrationRequest(origin, isCanvas)),
  });
  const client = responseSchema.parse(await response.json());
  // Canvas creates its deployments later, one for each installation, so any of them is allowed.
  const deployment = client[toolConfigurationClaim]?.deployment_id;
  const allowsAnyDeployment = isCanvas || !deployment;
  return platformSchema.parse({
    name: cleanText(params.get("name")) || configurationUrl.host,
    issuer: lms.issuer,
    clientId: client.client_id,
    deployments: allowsAnyDeployment ? "*" : deployment,
    authUrl: lms.authorization_endpoint,
    tokenUrl: lms.token_endpoint,
    jwksUrl: lms.jwks_uri,
    // Canvas names a host here, but documents its token URL as the audience.
    audience: isCanvas ? null : lms.authorization_server,
  });
}
