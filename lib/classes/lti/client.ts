/** LTI 1.3 is OpenID Connect for launches and OAuth 2 for services. `openid-client` does both. */
import * as oidc from "openid-client";
import type { ClassSite } from "../model/access";
import { fetchFromLms, ServiceError } from "./errors";
import { toolKey } from "./keys";
import type { Platform } from "./platforms";

export function clientFor(platform: Platform, auth?: oidc.ClientAuth): oidc.Configuration {
  const config = new oidc.Configuration(
    {
      issuer: platform.issuer,
      authorization_endpoint: platform.authUrl,
      token_endpoint: platform.tokenUrl,
      jwks_uri: platform.jwksUrl,
    },
    platform.clientId,
    // Moodle's launch tokens expire after a minute, so a small difference between the clocks would
    // reject them. The tolerance does not let anyone reuse a token, because each launch has a
    // `state` value that is accepted only once.
    { id_token_signed_response_alg: "RS256", [oidc.clockTolerance]: 5 * 60 },
    auth,
  );
  config.timeout = 30;
  config[oidc.customFetch] = (url, options) => fetchFromLms(url, options as RequestInit);
  oidc.useIdTokenResponseType(config);
  // Only for an LMS that the admin registered with plain http, as in a classroom network.
  if (platform.tokenUrl.startsWith("http:")) oidc.allowInsecureRequests(config);
  return config;
}

const maxPages = 500;

/** Reads the URL from a header such as `Link: <https://lms.example/members?page=2>; rel="next"`. */
function findNextPage({ headers }: Response): string | undefined {
  return /<([^<>]+)>\s*;\s*rel="?next\b/.exec(headers.get("link") ?? "")?.[1];
}

/** Calls one of a platform's services. It asks for a token on first use. */
export function openService(site: ClassSite, platform: Platform, scope: string) {
  let session: ReturnType<typeof authorize> | undefined;

  async function request(method: string, url: string, headers: HeadersInit, body?: string) {
    session ??= authorize(site, platform, scope);
    const { config, token } = await session;
    const response = await oidc
      .fetchProtectedResource(config, token, new URL(url), method, body, new Headers(headers))
      .catch(rethrowRefusal);
    return { text: await response.text(), next: findNextPage(response) };
  }

  return {
    async send(method: "POST" | "PUT", url: string, type: string, body: object): Promise<string> {
      return (await request(method, url, { "content-type": type }, JSON.stringify(body))).text;
    },
    async pages(first: string, accept: string): Promise<unknown[]> {
      const pages: unknown[] = [];
      let url = first;
      while (pages.length < maxPages) {
        const { text, next } = await request("GET", url, { accept });
        pages.push(JSON.parse(text));
        if (!next) return pages;
        url = new URL(next, url).href;
        if (new URL(url).origin !== new URL(first).origin)
          throw new Error(`The next page of ${first} is on another server`);
      }
      throw new Error(`${first} has more than ${maxPages} pages`);
    },
  };
}

export type Service = ReturnType<typeof openService>;

/** `openid-client` wraps the errors of our fetch function. This rethrows the LMS's own error. */
function rethrowRefusal(error: unknown): never {
  if (error instanceof Error && error.cause instanceof ServiceError) throw error.cause;
  throw error;
}

const backdateSeconds = 60;

/**
 * The time claims of a message that we sign. A platform refuses a message that seems to come from
 * the future, so the times are set back a little.
 * @param clockAhead how many seconds the LMS's clock is ahead of ours
 */
export function createTimeClaims(clockAhead: number): { iat: number; nbf: number; exp: number } {
  const now = Math.floor(Date.now() / 1000) + clockAhead;
  return { iat: now - backdateSeconds, nbf: now - backdateSeconds, exp: now + 5 * 60 };
}

async function authorize(site: ClassSite, platform: Platform, scope: string) {
  const { key, kid } = await toolKey(site);
  async function requestToken(clockAhead: number) {
    const auth = oidc.PrivateKeyJwt(
      { key, kid },
      {
        // Most platforms expect their token URL as the audience, not their issuer.
        [oidc.modifyAssertion]: (_header, payload) => {
          Object.assign(payload, createTimeClaims(clockAhead), {
            aud: platform.audience ?? platform.tokenUrl,
          });
        },
      },
    );
    const config = clientFor(platform, auth);
    const grant = await oidc.clientCredentialsGrant(config, { scope }).catch(rethrowRefusal);
    return { config, token: grant.access_token };
  }
  try {
    return await requestToken(0);
  } catch (error) {
    // A refusal carries the LMS's time. If its clock is far from ours, ask again by that clock.
    if (error instanceof ServiceError && Math.abs(error.clockAhead) >= backdateSeconds / 2)
      return requestToken(error.clockAhead);
    throw error;
  }
}
