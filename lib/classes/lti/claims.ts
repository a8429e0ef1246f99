/**
 * Parses the claims of an LTI 1.3 launch, which is the signed token with which an LMS sends a
 * person to this site: who they are, their role, their course, and the LMS's services.
 */
import * as z from "zod";
import { clip, maxNameLength, visibleText } from "@/lib/i18n/names";
import type { Role } from "../model/access";
import { isEmail, joinName } from "../basics/person";
import { webUrl } from "./platforms";

export const spec = "https://purl.imsglobal.org/spec";

/** The prefix of Canvas's extensions. Other products ignore them. */
export const canvas = "https://canvas.instructure.com/lti";

export const scopes = {
  score: `${spec}/lti-ags/scope/score`,
  columns: `${spec}/lti-ags/scope/lineitem`,
  readColumns: `${spec}/lti-ags/scope/lineitem.readonly`,
  results: `${spec}/lti-ags/scope/result.readonly`,
  roster: `${spec}/lti-nrps/scope/contextmembership.readonly`,
} as const;

/** Platforms leave out, or send as null, whatever their privacy settings hide. */
const optional = z.string().nullish();

export const profileSchema = z.object({
  name: optional,
  given_name: optional,
  family_name: optional,
  email: optional,
});

/** Text from an LMS, as it is stored and shown. */
export const cleanText = (text: string | null | undefined): string =>
  clip(visibleText(text ?? ""), maxNameLength);

export interface LmsPerson {
  readonly ltiUserId: string;
  /** Their id, if the LMS hides the name. */
  readonly name: string;
  readonly email: string;
  readonly studentNumber: string;
}

export function personOf(
  ltiUserId: string,
  profile: z.infer<typeof profileSchema>,
  studentNumber?: string | null,
): LmsPerson {
  const email = profile.email?.trim().toLowerCase() ?? "";
  const fromParts = joinName(cleanText(profile.given_name), cleanText(profile.family_name));
  return {
    ltiUserId,
    name: cleanText(profile.name) || cleanText(fromParts) || cleanText(ltiUserId),
    email: isEmail(email) ? email : "",
    studentNumber: cleanText(studentNumber),
  };
}

const vocabulary = "http://purl.imsglobal.org/vocab";
const isTestUser = (roles: readonly string[]): boolean =>
  roles.includes(`${vocabulary}/lti/system/person#TestUser`);

/**
 * Removes the URL prefix from roles, which leaves names such as `Learner` or
 * `Instructor#TeachingAssistant`. Moodle's roster has only these short forms.
 */
const shortRoles = (roles: readonly string[]): string[] =>
  roles.map((role) =>
    role.replace(/^http:\/\/purl\.imsglobal\.org\/vocab\/lis\/v2\/membership[#/]/, ""),
  );

/**
 * A person's role in the class. Only their roles in the LMS course count, and not those in the
 * institution, because a professor may take a course as a student.
 */
export function roleOf(roles: readonly string[]): Role | null {
  if (isTestUser(roles)) return null;
  const short = shortRoles(roles);
  // Canvas gives its assistants the plain Instructor role as well.
  if (short.some((role) => /^(Instructor#)?TeachingAssistant/.test(role))) return "assistant";
  const main = short.map((role) => role.split("#")[0]);
  if (main.includes("Instructor")) return "instructor";
  return main.includes("Learner") ? "student" : null;
}

/**
 * Recognizes the LMS's test student, and its course designers and admins. They do not join the
 * class, but can open its links. Designers and admins can also add links.
 */
function visitorOf(roles: readonly string[]): "test-student" | "designer" | null {
  if (isTestUser(roles)) return "test-student";
  if (roleOf(roles)) return null;
  const designs = /^(ContentDeveloper|Administrator)\b|\/person#Administrator$/;
  return shortRoles(roles).some((role) => designs.test(role)) ? "designer" : null;
}

const common = profileSchema.extend({
  iat: z.number(),
  sub: z.string().min(1).max(255),
  "lti/claim/version": z.literal("1.3.0"),
  "lti/claim/deployment_id": z.string(),
  "lti/claim/roles": z.array(z.string()),
  "lti/claim/context": z.object({ id: z.string().min(1), title: optional, label: optional }),
  "lti/claim/custom": z.object({ item: optional }).nullish().catch(null),
  "lti/claim/lis": z.object({ person_sourcedid: optional }).nullish(),
  "lti/claim/launch_presentation": z
    .object({ locale: optional, document_target: optional })
    .nullish(),
  "lti/claim/tool_platform": z.object({ product_family_code: optional }).nullish().catch(null),
  "lti-ags/claim/endpoint": z
    .object({
      lineitems: webUrl.nullish(),
      lineitem: webUrl.nullish(),
      scope: z.array(z.string()).nullish(),
    })
    .nullish(),
  "lti-nrps/claim/namesroleservice": z.object({ context_memberships_url: webUrl }).nullish(),
});

const messageSchema = z.discriminatedUnion("lti/claim/message_type", [
  common.extend({
    "lti/claim/message_type": z.literal("LtiResourceLinkRequest"),
    "lti/claim/resource_link": z.object({ id: z.string().min(1) }),
  }),
  common.extend({
    "lti/claim/message_type": z.literal("LtiDeepLinkingRequest"),
    "lti-dl/claim/deep_linking_settings": z.object({
      deep_link_return_url: webUrl,
      accept_types: z.array(z.string()).refine((types) => types.includes("ltiResourceLink")),
      accept_multiple: z.union([z.boolean(), z.stringbool()]).catch(false),
      data: optional,
    }),
  }),
]);

/** Reads the claims of a verified token. Throws if they are not an LTI message that we support. */
export function readLaunch(platformId: string, token: object) {
  // The schema names each claim without the long prefix that they share.
  const shortened = Object.entries(token).map(([name, value]) => [
    name.replace(`${spec}/`, ""),
    value,
  ]);
  const claims = messageSchema.parse(Object.fromEntries(shortened));
  const context = claims["lti/claim/context"];
  const presentation = claims["lti/claim/launch_presentation"];
  const grades = claims["lti-ags/claim/endpoint"];
  return {
    platformId,
    deploymentId: claims["lti/claim/deployment_id"],
    product: claims["lti/claim/tool_platform"]?.product_family_code,
    /** How many seconds the LMS's clock is ahead of ours. */
    clockAhead: claims.iat - Math.floor(Date.now() / 1000),
    locale: presentation?.locale?.startsWith("zh") ? ("zh" as const) : ("en" as const),
    framed: presentation?.document_target?.endsWith("frame") ?? false,
    person: personOf(claims.sub, claims, claims["lti/claim/lis"]?.person_sourcedid),
    role: roleOf(claims["lti/claim/roles"]),
    visitor: visitorOf(claims["lti/claim/roles"]),
    course: {
      contextId: context.id,
      title: cleanText(context.title) || cleanText(context.label) || cleanText(context.id),
      membersUrl: claims["lti-nrps/claim/namesroleservice"]?.context_memberships_url,
      lineItemsUrl: grades?.lineitems ?? undefined,
      scopes: grades?.scope?.join(" "),
    },
    item: claims["lti/claim/custom"]?.item,
    lineItem: grades?.lineitem,
    deepLink:
      "lti-dl/claim/deep_linking_settings" in claims
        ? claims["lti-dl/claim/deep_linking_settings"]
        : undefined,
  };
}

export type Launch = ReturnType<typeof readLaunch>;
