import * as z from "zod";
import { isEmail, joinName } from "../roster/person";
import { webUrl } from "./platforms";

export const spec = "https://purl.imsglobal.org/spec";

/** Platforms leave out, or send as null, whatever their privacy settings hide. */
const optional = z.string().nullish();

export const profileSchema = z.object({
  name: optional,
  given_name: optional,
  family_name: optional,
  email: optional,
});

export function profileOf(id: string, profile: z.infer<typeof profileSchema>) {
  const email = profile.email?.trim().toLowerCase() ?? "";
  const name =
    profile.name?.trim() || joinName(profile.given_name ?? "", profile.family_name ?? "");
  return { name: (name || id).slice(0, 80), email: isEmail(email) ? email : "" };
}

/** Only roles in the course count: a professor at the institution may be a student here. */
export function roleOf(roles: readonly string[]): "instructor" | "student" | null {
  const inCourse = roles.map(
    (role) =>
      role
        .replace(/^http:\/\/purl\.imsglobal\.org\/vocab\/lis\/v2\/membership[#/]/, "")
        .split("#")[0],
  );
  if (inCourse.includes("Instructor")) return "instructor";
  return inCourse.includes("Learner") ? "student" : null;
}

const common = profileSchema.extend({
  sub: z.string().min(1).max(255),
  "lti/claim/version": z.literal("1.3.0"),
  "lti/claim/deployment_id": z.string(),
  "lti/claim/roles": z.array(z.string()),
  "lti/claim/context": z.object({ id: z.string().min(1), title: optional, label: optional }),
  "lti/claim/custom": z.object({ item: optional }).nullish().catch(null),
  "lti/claim/lis": z.object({ person_sourcedid: optional }).nullish(),
  "lti/claim/launch_presentation": z.object({ locale: optional }).nullish(),
  "lti-ags/claim/endpoint": z
    .object({ lineitems: webUrl.nullish(), lineitem: webUrl.nullish() })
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
      data: optional,
    }),
  }),
]);

/** Reads the claims of a verified token. Throws if they are not an LTI message that we support. */
export function readLaunch(platformId: string, token: object) {
  const claims = messageSchema.parse(
    Object.fromEntries(
      Object.entries(token).map(([name, value]) => [name.replace(`${spec}/`, ""), value]),
    ),
  );
  const context = claims["lti/claim/context"];
  const chinese = claims["lti/claim/launch_presentation"]?.locale?.startsWith("zh");
  return {
    platformId,
    deploymentId: claims["lti/claim/deployment_id"],
    locale: chinese ? ("zh" as const) : ("en" as const),
    person: {
      ...profileOf(claims.sub, claims),
      ltiUserId: claims.sub,
      studentNumber: claims["lti/claim/lis"]?.person_sourcedid?.slice(0, 80) ?? "",
    },
    role: roleOf(claims["lti/claim/roles"]),
    course: {
      contextId: context.id,
      title: (context.title || context.label || context.id).slice(0, 80),
      membersUrl: claims["lti-nrps/claim/namesroleservice"]?.context_memberships_url,
      lineItemsUrl: claims["lti-ags/claim/endpoint"]?.lineitems ?? undefined,
    },
    item: claims["lti/claim/custom"]?.item,
    lineItem: claims["lti-ags/claim/endpoint"]?.lineitem,
    deepLink:
      "lti-dl/claim/deep_linking_settings" in claims
        ? claims["lti-dl/claim/deep_linking_settings"]
        : undefined,
  };
}

export type Launch = ReturnType<typeof readLaunch>;
