import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import {
  createLocalJWKSet,
  exportJWK,
  generateKeyPair,
  type JSONWebKeySet,
  type JWTPayload,
  jwtVerify,
  SignJWT,
} from "jose";
import { type Product, Refusal } from "./lms/column";
import { type ContentItem, LmsCourse, rolesOf, spec } from "./lms/course";

const clientId = "reconcile";
const keys = await generateKeyPair("RS256");
const gradeScope = (name: string) => `${spec}/lti-ags/scope/${name}`;

/**
 * An LMS that behaves as Moodle or as Canvas does. It checks the tool's signatures, times, scopes
 * and media types, sends no more than the product does, and words its refusals in the same way.
 */
export class LtiPlatform {
  readonly product: Product;
  readonly course = new LmsCourse(this, "c1");
  readonly secondCourse = new LmsCourse(this, "c2");
  /** Off by default in both products. */
  sharesNames = false;
  /** False for Moodle's "grade sync only". */
  managesColumns = true;
  /** False for a Canvas key that lacks the scope for reading grades. */
  sharesResults = true;
  /** False if Moodle's Names and Roles service is turned off. */
  sharesRoster = true;
  /** In seconds. */
  clockAhead = 0;
  /** The audience that token requests need, if it is not the token URL. */
  audience?: string;
  /** The issuer that its OpenID configuration names, if not its own. */
  claimedIssuer?: string;
  /** The bodies of dynamic registrations. */
  readonly registrations: object[] = [];
  /** While true, the tool is at an address from which Moodle refuses to fetch keys. */
  blocksKeyset = false;
  /** While true, services answer 503. */
  down = false;
  readonly #tool: string;
  readonly #toolKeys: () => Promise<JSONWebKeySet>;
  readonly #tokens = new Map<string, string[]>();
  readonly #server = createServer(async (incoming, response) => {
    const request = new Request(new URL(incoming.url ?? "", this.url), {
      method: incoming.method,
      headers: incoming.headers as Record<string, string>,
      body: (await text(incoming)) || undefined,
    });
    const answer = await this.#answer(request).catch((error: unknown) => this.#refuse(error));
    const date = new Date(this.#now() * 1000).toUTCString();
    response
      .writeHead(answer.status, answer.statusText || undefined, {
        ...Object.fromEntries(answer.headers),
        date,
        connection: "close",
      })
      .end(await answer.text());
  });

  constructor(product: Product, tool: string, toolKeys: () => Promise<JSONWebKeySet>) {
    this.product = product;
    this.#tool = tool;
    this.#toolKeys = toolKeys;
  }

  async start(): Promise<this> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return this;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  /** To a browser, this is a different site from the tool's `localhost`. */
  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  get registration() {
    const { url } = this;
    return {
      name: "Campus",
      issuer: url,
      clientId,
      deployments: "d1",
      authUrl: `${url}/auth`,
      tokenUrl: `${url}/token`,
      jwksUrl: `${url}/jwks`,
    };
  }

  /** The URL that the LMS opens when its admin has pasted a registration link. */
  openRegistration(link: string): URL {
    const url = new URL(link);
    url.searchParams.set("openid_configuration", `${this.url}/configuration`);
    url.searchParams.set("registration_token", "registration");
    return url;
  }

  /** @param message `course`, `deep-link`, or the index of a link */
  login(userId: string, message = "course", course = this.course): URLSearchParams {
    return new URLSearchParams({
      iss: this.url,
      login_hint: userId,
      lti_message_hint: `${course.id}/${message}`,
      target_link_uri: `${this.#tool}/api/lti/launch`,
    });
  }

  /** The form that answers the tool's authentication request. */
  async authorize(
    { searchParams: asked }: URL,
    overrides: object = {},
    key = keys.privateKey,
  ): Promise<URLSearchParams> {
    const required = {
      scope: "openid",
      response_type: "id_token",
      response_mode: "form_post",
      prompt: "none",
      client_id: clientId,
      redirect_uri: `${this.#tool}/api/lti/launch`,
    };
    for (const [name, value] of Object.entries(required))
      if (asked.get(name) !== value) throw new Error(`wrong ${name}`);
    const state = asked.get("state") ?? "";
    const [courseId, message] = asked.get("lti_message_hint")?.split("/") ?? [];
    const course = this.#course(courseId);
    const user = course.members.find(({ id }) => id === asked.get("login_hint"));
    if (!user) {
      return new URLSearchParams({
        error: "login_required",
        error_description: "Must have an active user session",
        state,
      });
    }
    const token = new SignJWT({
      iss: this.url,
      ...(this.product === "moodle" ? { aud: clientId } : { aud: [clientId], azp: clientId }),
      iat: this.#now(),
      exp: this.#now() + (this.product === "moodle" ? 60 : 3600),
      nonce: asked.get("nonce"),
      sub: user.id,
      ...course.profileOf(user),
      [`${spec}/lti/claim/version`]: "1.3.0",
      [`${spec}/lti/claim/deployment_id`]: "d1",
      [`${spec}/lti/claim/tool_platform`]: { product_family_code: this.product },
      [`${spec}/lti/claim/roles`]: rolesOf(
        this.product,
        user,
        message === "deep-link" ? message : "launch",
      ),
      [`${spec}/lti/claim/lis`]: { person_sourcedid: course.numberOf(user) ?? null },
      [`${spec}/lti/claim/context`]: { id: course.id, title: `CS 425 ${course.id}` },
      ...(this.sharesRoster && {
        [`${spec}/lti-nrps/claim/namesroleservice`]: {
          context_memberships_url: course.url("members"),
        },
      }),
      [`${spec}/lti-ags/claim/endpoint`]: {
        scope: this.#gradeScopes(),
        lineitems: course.url("lineitems"),
        lineitem: course.columns.find(({ resourceLinkId }) => resourceLinkId === message)?.id,
      },
      ...(message === "deep-link"
        ? {
            [`${spec}/lti/claim/message_type`]: "LtiDeepLinkingRequest",
            [`${spec}/lti-dl/claim/deep_linking_settings`]: {
              deep_link_return_url: `${this.url}/deep-link?course=${course.id}`,
              accept_types: ["ltiResourceLink"],
              // As in Canvas's dialog for one assignment.
              accept_multiple: this.product === "moodle",
              data: "opaque",
            },
          }
        : {
            [`${spec}/lti/claim/message_type`]: "LtiResourceLinkRequest",
            [`${spec}/lti/claim/resource_link`]: { id: message },
            [`${spec}/lti/claim/custom`]: course.links[Number(message)]?.custom,
          }),
      ...overrides,
    }).setProtectedHeader({ alg: "RS256", kid: "lms" });
    return new URLSearchParams({ id_token: await token.sign(key), state });
  }

  #now(): number {
    return Math.floor(Date.now() / 1000) + this.clockAhead;
  }

  #course(id: string | null | undefined): LmsCourse {
    return id === this.secondCourse.id ? this.secondCourse : this.course;
  }

  #gradeScopes(): string[] {
    const names = ["lineitem.readonly", "score"];
    if (this.sharesResults) names.push("result.readonly");
    if (this.managesColumns) names.push("lineitem");
    return names.map(gradeScope);
  }

  /** With no tolerance: neither product accepts a message from its future, and Canvas none older than five minutes. */
  async #verify(jwt: string | null, audience: string): Promise<JWTPayload> {
    const { payload } = await jwtVerify(jwt ?? "", createLocalJWKSet(await this.#toolKeys()), {
      issuer: clientId,
      audience,
      requiredClaims: ["exp", "iat"],
      maxTokenAge: "5m",
      currentDate: new Date(this.#now() * 1000),
    });
    return payload;
  }

  /** Moodle explains a refused score only in the status line, and Canvas only in the body. */
  #refuse(error: unknown): Response {
    const status = error instanceof Refusal ? error.status : 400;
    const message = error instanceof Error ? error.message : String(error);
    return this.product === "moodle"
      ? new Response("[]", { status, statusText: message })
      : Response.json({ errors: { type: "refused", message } }, { status });
  }

  async #answer(request: Request): Promise<Response> {
    const url = new URL(request.url);
    const bearer = request.headers.get("authorization")?.replace("Bearer ", "") ?? "";
    const form = async () => new URLSearchParams(await request.text());
    switch (url.pathname) {
      case "/jwks":
        return Response.json({ keys: [{ ...(await exportJWK(keys.publicKey)), kid: "lms" }] });
      case "/open":
        return autoPost(`${this.#tool}/api/lti/login`, url.searchParams);
      case "/frame":
        return html(
          `<iframe title="Tool" width="800" height="400" src="/open${url.search}"></iframe>`,
        );
      case "/auth":
        return autoPost(`${this.#tool}/api/lti/launch`, await this.authorize(url));
      case "/deep-link": {
        const claims = await this.#verify((await form()).get("JWT"), this.url);
        if (claims[`${spec}/lti-dl/claim/data`] !== "opaque") throw new Error("wrong data");
        const links = claims[`${spec}/lti-dl/claim/content_items`] as ContentItem[];
        for (const link of links) this.#course(url.searchParams.get("course")).addLink(link);
        return html(`Links added: ${links.length}`);
      }
      case "/token":
        return this.#token(await form());
      case "/configuration":
        return Response.json({
          issuer: this.claimedIssuer ?? this.url,
          authorization_endpoint: `${this.url}/auth`,
          token_endpoint: `${this.url}/token`,
          jwks_uri: `${this.url}/jwks`,
          registration_endpoint: `${this.url}/register`,
          ...(this.product === "canvas" && { authorization_server: url.host }),
          [`${spec}/lti-platform-configuration`]: { product_family_code: this.product },
        });
      case "/register":
        if (bearer !== "registration") throw new Refusal(401, "missing_registration_token");
        this.registrations.push((await request.json()) as object);
        return Response.json({
          client_id: clientId,
          [`${spec}/lti-tool-configuration`]:
            this.product === "moodle" ? { deployment_id: "d1" } : {},
        });
      default:
        if (this.down) return html("<title>Down for maintenance</title>", 503);
        return this.#course(url.pathname.split("/")[2]).serve(
          request,
          this.#tokens.get(bearer) ?? [],
        );
    }
  }

  async #token(form: URLSearchParams): Promise<Response> {
    // Moodle's token endpoint sets no content type, so PHP calls its JSON HTML.
    const reply = (body: object, status: number) =>
      this.product === "moodle"
        ? html(JSON.stringify(body), status)
        : Response.json(body, { status });
    if (this.blocksKeyset) {
      return html(
        '<title>Error | campus</title><p class="errormessage">Exception - fix_jwks_alg(): Argument #1 ($jwks) must be of type array, null given</p>',
        404,
      );
    }
    const audience = this.audience ?? `${this.url}/token`;
    const claims = await this.#verify(form.get("client_assertion"), audience).catch(String);
    if (typeof claims === "string")
      return reply({ error: "invalid_grant", error_description: claims }, 400);
    if (!claims.jti || this.#tokens.has(claims.jti)) return reply({ error: "invalid_grant" }, 400);
    const allowed = [...this.#gradeScopes(), `${spec}/lti-nrps/scope/contextmembership.readonly`];
    const scopes = form.get("scope")?.split(" ") ?? [];
    if (!scopes.every((scope) => allowed.includes(scope)))
      return reply({ error: "invalid_scope" }, 400);
    this.#tokens.set(claims.jti, scopes);
    return reply({ access_token: claims.jti, token_type: "Bearer", expires_in: 3600 }, 200);
  }
}

const html = (body: string, status = 200) =>
  new Response(body, { status, headers: { "content-type": "text/html" } });

function autoPost(action: string, fields: URLSearchParams): Response {
  const inputs = [...fields].map(
    ([name, value]) => `<input type="hidden" name="${name}" value="${value}">`,
  );
  return html(
    `<form method="post" action="${action}">${inputs.join("")}</form><script>document.forms[0].submit()</script>`,
  );
}
