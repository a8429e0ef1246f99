import { generateKeyPairSync } from "node:crypto";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { Provider, type JWK } from "oidc-provider";

export interface Person {
  readonly sub: string;
  readonly email?: string;
  readonly email_verified?: boolean;
  /** Microsoft Entra ID sends this on request, and never `email_verified`. */
  readonly xms_edov?: boolean;
  readonly name?: string;
}

/** Where a provider says who somebody is: `userinfo` is the standard's way for the code flow, `id-token` that of many others. */
export type ClaimsIn = "userinfo" | "id-token";

/** A real OpenID Connect provider on the loopback address, where one person signs in without being asked anything. */
export interface TestProvider {
  readonly issuer: string;
  person: Person;
  claimsIn: ClaimsIn;
  /** Follows a browser's way through the provider: from the address that the site leads to, back to the site's own. */
  visit(address: string): Promise<URL>;
  stop(): void;
}

export async function startOidcProvider(client: {
  id: string;
  secret: string;
  redirectUri: string;
}): Promise<TestProvider> {
  const server = createServer((request, response) => {
    void answer(request, response);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const key = {
    ...generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" }),
    use: "sig",
  } as JWK;

  const make = (claimsIn: ClaimsIn) =>
    new Provider(issuer, {
      clients: [
        { client_id: client.id, client_secret: client.secret, redirect_uris: [client.redirectUri] },
      ],
      claims: { email: ["email", "email_verified", "xms_edov"], profile: ["name"] },
      conformIdTokenClaims: claimsIn === "userinfo",
      cookies: { keys: ["a key that is only for tests"] },
      features: { devInteractions: { enabled: false } },
      findAccount: (_context, id) => ({ accountId: id, claims: () => ({ ...provider.person }) }),
      interactions: { url: () => "/interaction" },
      jwks: { keys: [key] },
      ttl: {
        AccessToken: 600,
        AuthorizationCode: 60,
        Grant: 600,
        IdToken: 600,
        Interaction: 600,
        Session: 600,
      },
      async loadExistingGrant({ oidc }) {
        const grant = new oidc.provider.Grant({
          accountId: oidc.session!.accountId!,
          clientId: oidc.client!.clientId,
        });
        grant.addOIDCScope("openid email profile");
        await grant.save();
        return grant;
      },
    });
  const kinds = { userinfo: make("userinfo"), "id-token": make("id-token") };

  const answer: Parameters<typeof createServer>[1] & object = async (request, response) => {
    const kind = kinds[provider.claimsIn];
    if (request.url === "/interaction") {
      await kind.interactionFinished(request, response, {
        login: { accountId: provider.person.sub },
      });
    } else {
      await kind.callback()(request, response);
    }
  };

  const provider: TestProvider = {
    issuer,
    person: { sub: "nobody" },
    claimsIn: "userinfo",
    async visit(address) {
      const cookies = new Map<string, string>();
      let at = new URL(address);
      while (at.origin === issuer) {
        const response = await fetch(at, {
          redirect: "manual",
          headers: { cookie: [...cookies].map((pair) => pair.join("=")).join("; ") },
        });
        for (const cookie of response.headers.getSetCookie()) {
          const [name = "", value = ""] = cookie.split(";")[0]!.split("=");
          cookies.set(name, value);
        }
        const location = response.headers.get("location");
        if (!location)
          throw new Error(`${at.pathname} answered ${response.status}: ${await response.text()}`);
        at = new URL(location, at);
      }
      return at;
    },
    stop: () => {
      server.close();
    },
  };
  return provider;
}
