/** index.ts does not export this file, so that only next-auth's route loads the proxy library. */
import type { NextAuthOptions, User } from "next-auth";
import CredentialsProvider from "next-auth/providers/credentials";
import GithubProvider from "next-auth/providers/github";
import type { OAuthConfig } from "next-auth/providers/oauth";
import * as z from "zod";
import { type Environment, environment, secrets } from "@/lib/config";
import { endsWithBrowser } from "@/lib/config/shared-computer";
import { database } from "@/lib/db";
import { outageOf } from "@/lib/db/outage";
import { Problem } from "@/lib/i18n/problem";
import { OutgoingAgent } from "@/lib/network/agent";
import { fetchResponse } from "@/lib/network/client";
import { signIn } from "./accounts";
import { clientAddress } from "./client-address";
import { type ExternalIdentity, signInExternally } from "./external";
import { knownDevice, knownDeviceCookie } from "./known-device";
import { type CookieOf, sessionClaim, sessionIdOf, sessionSeconds } from "./session-cookie";
import type { SessionClaim, Viewer } from "./viewer";

/** What `authorize` and the sign-in callback leave for the token. */
type SignedIn = User & Partial<SessionClaim>;

/**
 * next-auth's options.
 * @param linkTo the viewer who asked to connect another provider to their account
 * @param cookie returns the request's cookie with a given name
 */
export function authOptions(
  linkTo: Viewer | null = null,
  cookie: CookieOf = () => undefined,
): NextAuthOptions {
  const env = environment();
  // Without NEXTAUTH_URL, next-auth uses the Host header. External providers require that setting.
  if (!env.NEXTAUTH_URL) process.env.AUTH_TRUST_HOST = "1";
  return {
    secret: secrets().session,
    session: { strategy: "jwt", maxAge: sessionSeconds },
    pages: { signIn: "/sign-in", error: "/sign-in" },
    providers: [
      createPasswordProvider(cookie(knownDeviceCookie.name)),
      ...(env.GITHUB_ID && env.GITHUB_SECRET
        ? [createGithubProvider(env.GITHUB_ID, env.GITHUB_SECRET)]
        : []),
      ...createOidcProviders(env),
    ],
    callbacks: {
      signIn: ({ user, account, profile }) =>
        account?.type === "credentials"
          ? true
          : handleExternalSignIn(
              user,
              account?.provider ?? "",
              account?.providerAccountId ?? "",
              profile,
              linkTo,
              cookie,
            ),
      jwt: async ({ token, user }) => {
        const { userId, sessionVersion, name, email } = (user ?? {}) as Partial<SignedIn>;
        // Connecting a provider replaces the session, and is no choice to stay signed in.
        const https = env.NEXTAUTH_URL?.startsWith("https:") === true;
        const replaced = linkTo && linkTo.id === userId ? await sessionClaim(cookie, https) : null;
        const isFromLms = userId ? replaced?.isFromLms : token["isFromLms"];
        const claim = userId
          ? { sub: userId, sessionVersion, name, email }
          : { ...token, sessionId: sessionIdOf(token) };
        return { ...claim, isFromLms, endsWithBrowser: endsWithBrowser({ isFromLms }, cookie) };
      },
      session: ({ session, token }) => ({
        ...session,
        claim: { userId: token.sub, sessionVersion: token.sessionVersion },
      }),
    },
    logger: {
      error: (code, metadata) => {
        if (!(metadata instanceof Error && metadata.name === "Problem"))
          console.error(`next-auth: ${code}`, metadata);
      },
    },
  };
}

const createPasswordProvider = (deviceCookie: string | undefined) =>
  CredentialsProvider({
    credentials: { email: { type: "email" }, password: { type: "password" } },
    async authorize(input, request) {
      const email = String(input?.email ?? "");
      const password = String(input?.password ?? "");
      try {
        const user = await signIn(
          database(),
          { email, password },
          clientAddress(new Headers(request.headers as Record<string, string>)),
          knownDevice(deviceCookie, email),
        );
        return {
          id: user.id,
          name: user.name,
          email: user.email,
          userId: user.id,
          sessionVersion: user.sessionVersion,
        } satisfies SignedIn;
      } catch (error) {
        // The page gets only a code, which it translates. An internal error goes only to the log.
        if (!(error instanceof Problem)) console.error("signing in failed:", error);
        throw new Error(error instanceof Problem ? error.code : (outageOf(error) ?? "internal"));
      }
    },
  });

async function handleExternalSignIn(
  user: SignedIn,
  provider: string,
  providerAccountId: string,
  profile: unknown,
  linkTo: Viewer | null,
  cookie: CookieOf,
): Promise<boolean | string> {
  const claims: Claims = profileSchema.safeParse(profile).data ?? {};
  const identity: ExternalIdentity = {
    provider,
    providerAccountId,
    email: claims.email ?? undefined,
    emailVerified: isVerified(provider, claims),
    name: user.name ?? undefined,
  };
  try {
    const row = await signInExternally(database(), identity, linkTo);
    Object.assign(user, {
      userId: row.id,
      sessionVersion: row.sessionVersion,
      name: row.name,
      email: row.email,
    });
    return true;
  } catch (error) {
    const code = error instanceof Problem ? error.code : outageOf(error);
    if (!code) throw error;
    if (code === "email-unverified" && provider === "oidc") explainUnverified(claims);
    // The page to return to is passed on, in case the user now signs in another way.
    const next =
      cookie("__Secure-next-auth.callback-url") ?? cookie("next-auth.callback-url") ?? "";
    return linkTo
      ? `/settings?error=${code}`
      : `/sign-in?error=${code}&callbackUrl=${encodeURIComponent(next)}`;
  }
}

const profileSchema = z.object({
  email: z.string().nullish(),
  email_verified: z.unknown().optional(),
  /** Microsoft Entra ID's optional claim: whether the owner of the address's domain is verified. */
  xms_edov: z.unknown().optional(),
});
type Claims = z.infer<typeof profileSchema>;

/** OIDC_TRUST_EMAIL applies only where the provider is silent. An address that it calls unverified stays so. */
function isVerified(provider: string, { email_verified, xms_edov }: Claims): boolean {
  const trusted = provider === "oidc" && environment().OIDC_TRUST_EMAIL === "1";
  if (!trusted) return String(email_verified) === "true";
  return ["true", "1"].includes(String(email_verified ?? xms_edov ?? true));
}

/** Tells the host about causes that the person who signs in cannot fix. */
function explainUnverified({ email, email_verified }: Claims): void {
  if (!email) {
    console.warn(
      "A sign-in was refused because the OIDC provider sent no email claim. Give the person an e-mail address there, and let the provider release it to this site.",
    );
  } else if (email_verified === undefined && environment().OIDC_TRUST_EMAIL === "0") {
    console.warn(
      "A sign-in was refused because the OIDC provider does not send email_verified, as is usual for Microsoft Entra ID. If people cannot choose their own address there, set OIDC_TRUST_EMAIL=1.",
    );
  }
}

const githubEmails = z.array(
  z.object({ email: z.string(), primary: z.boolean(), verified: z.boolean() }),
);

function createGithubProvider(clientId: string, clientSecret: string) {
  return GithubProvider({
    clientId,
    clientSecret,
    httpOptions,
    userinfo: {
      url: "https://api.github.com/user",
      // The profile's own address is not marked as verified or not; the list of addresses is.
      async request({ client, tokens }) {
        const token = tokens.access_token ?? "";
        const profile = await client.userinfo(token);
        const response = await fetchResponse("https://api.github.com/user/emails", {
          headers: { authorization: `Bearer ${token}` },
          signal: AbortSignal.timeout(timeoutMs),
        });
        const emails = response.ok ? githubEmails.parse(await response.json()) : [];
        const primary = emails.find((entry) => entry.primary);
        return { ...profile, email: primary?.email, email_verified: primary?.verified === true };
      },
    },
  });
}

/**
 * A sign-in can take four requests in a row. The library's timeout of 3.5 s for each is too short
 * for a provider on another continent.
 */
const timeoutMs = 15_000;
const httpOptions = {
  timeout: timeoutMs,
  agent: new OutgoingAgent(() => AbortSignal.timeout(timeoutMs)),
};

function createOidcProviders(env: Environment): OAuthConfig<Record<string, unknown>>[] {
  if (!env.OIDC_ISSUER || !env.OIDC_CLIENT_ID || !env.OIDC_CLIENT_SECRET) return [];
  return [
    {
      id: "oidc",
      name: env.OIDC_NAME,
      type: "oauth",
      idToken: true,
      checks: ["pkce", "state", "nonce"],
      wellKnown: `${env.OIDC_ISSUER.replace(/\/$/, "")}/.well-known/openid-configuration`,
      authorization: { params: { scope: "openid email profile" } },
      userinfo: {
        // Some providers put the e-mail address into the ID token. Others follow the standard for
        // this flow, and return it only from their userinfo endpoint.
        async request({ client, tokens }) {
          // `tokens` is a TokenSet, but next-auth's type leaves out its methods.
          const tokenSet = tokens as Exclude<Parameters<typeof client.userinfo>[0], string>;
          const claims = tokenSet.claims();
          if (
            (claims.email && claims.email_verified !== undefined) ||
            !client.issuer.metadata.userinfo_endpoint
          )
            return claims;
          // `userinfo` checks that the response is about the same person as the ID token.
          return { ...claims, ...(await client.userinfo(tokenSet)) };
        },
      },
      httpOptions,
      clientId: env.OIDC_CLIENT_ID,
      clientSecret: env.OIDC_CLIENT_SECRET,
      profile: (claims) => ({
        id: String(claims["sub"]),
        name: typeof claims["name"] === "string" ? claims["name"] : null,
        email: typeof claims["email"] === "string" ? claims["email"] : null,
      }),
    },
  ];
}
