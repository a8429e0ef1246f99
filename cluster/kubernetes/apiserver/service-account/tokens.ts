import { fieldInvalid, newBadRequest, newConflict, newInvalid } from "@reconcile/api";
import type {
  KubernetesObject,
  ObjectReference,
  Pod,
  RESTStorage,
  ServedResource,
  TokenReview,
  TokenReviewStatus,
} from "@reconcile/api";
import { newUid, type IdentitySource } from "@/labs/world/apiserver/identity";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { ignoreNotFound, nameOf, uidOf } from "@/cluster/basics/objects/objects";
import { parseTime } from "@/cluster/basics/time";
import type { LoopbackClient } from "../loopback";
import { issuer, readToken, signToken, usernameOf, type Reference } from "./jwt";

interface TokenRequest extends KubernetesObject {
  spec?: { audiences?: string[]; expirationSeconds?: number; boundObjectRef?: ObjectReference };
}

const group = "authentication.k8s.io";
const boundKinds = ["pod", "secret", "node"] as const;
const referenceTo = (object: KubernetesObject): Reference => ({
  name: nameOf(object),
  uid: uidOf(object),
});

/** Issues the tokens of ServiceAccounts, and says whose a token is (pkg/serviceaccount). */
export class ServiceAccountTokens {
  readonly #client: LoopbackClient;
  readonly #identity: IdentitySource;

  constructor(client: LoopbackClient, identity: IdentitySource) {
    this.#client = client;
    this.#identity = identity;
  }

  /** `serviceaccounts/token` and `tokenreviews`. */
  get resources(): ServedResource[] {
    const served = (
      names: Omit<ServedResource, "version" | "storage">,
      create: RESTStorage["create"],
    ) => ({
      ...names,
      version: "v1",
      storage: { create },
    });
    return [
      served(
        { group: "", resource: "serviceaccounts/token", kind: "TokenRequest", namespaced: true },
        ({ namespace }, request) => this.#issue(namespace, request),
      ),
      served(
        { group, resource: "tokenreviews", kind: "TokenReview", namespaced: false },
        async (_context, review) => {
          const { token, audiences } = (review as TokenReview).spec ?? {};
          if (!token) throw newBadRequest("token is required for TokenReview in authentication");
          return { ...review, status: await this.review(token, audiences) };
        },
      ),
    ];
  }

  async review(token: string, wanted: readonly string[] = []): Promise<TokenReviewStatus> {
    const invalid = (why?: string) => ({
      user: {},
      error: why ? `[invalid bearer token, ${why}]` : "invalid bearer token",
    });
    const claims = readToken(token);
    if (claims === undefined) return invalid();
    const { aud = [issuer], exp = Infinity, jti, sub, "kubernetes.io": own } = claims;
    const targets = wanted.length > 0 ? wanted : [issuer];
    const audiences = targets.filter((one) => aud.includes(one));
    if (audiences.length === 0) {
      return invalid(
        `token audiences ${JSON.stringify(aud)} is invalid for the target audiences ${JSON.stringify(targets)}`,
      );
    }
    if (this.#now() >= exp) return invalid("service account token has expired");
    for (const kind of ["serviceaccount", ...boundKinds] as const) {
      const { name, uid } = own[kind] ?? {};
      if (name === undefined) continue;
      const live = await this.#client.getIn(`${kind}s`, own.namespace, name).catch(ignoreNotFound);
      if (live?.metadata?.uid !== uid) return invalid("service account token has been invalidated");
    }
    const extra = {
      ...(jti && { "authentication.kubernetes.io/credential-id": [`JTI=${jti}`] }),
      ...(own.pod && {
        "authentication.kubernetes.io/pod-name": [own.pod.name],
        "authentication.kubernetes.io/pod-uid": [own.pod.uid],
      }),
    };
    const groups = [
      "system:serviceaccounts",
      `system:serviceaccounts:${own.namespace}`,
      "system:authenticated",
    ];
    const user = { username: sub, uid: own.serviceaccount.uid, groups, ...(jti && { extra }) };
    return { authenticated: true, user, audiences };
  }

  async #issue(namespace: string, request: TokenRequest): Promise<KubernetesObject> {
    const name = nameOf(request);
    const account = await this.#client.getIn("serviceaccounts", namespace, name);
    const { audiences = [], expirationSeconds = 3600, boundObjectRef } = request.spec ?? {};
    if (expirationSeconds < 600 || expirationSeconds > 2 ** 32) {
      const bound = expirationSeconds < 600 ? "less than 10 minutes" : "larger than 2^32 seconds";
      throw newInvalid({ group, kind: "TokenRequest" }, "", [
        fieldInvalid(
          "spec.expirationSeconds",
          expirationSeconds,
          `may not specify a duration ${bound}`,
        ),
      ]);
    }
    const aud = audiences.length > 0 ? audiences : [issuer];
    const bound = boundObjectRef && (await this.#bind(namespace, name, boundObjectRef));
    const { clock, random } = this.#identity;
    const now = this.#now();
    const token = signToken({
      aud,
      exp: now + expirationSeconds,
      iat: now,
      iss: issuer,
      jti: newUid(random),
      "kubernetes.io": { namespace, ...bound, serviceaccount: referenceTo(account) },
      nbf: now,
      sub: usernameOf(namespace, name),
    });
    const answer = {
      kind: "TokenRequest",
      apiVersion: `${group}/v1`,
      metadata: { name, namespace, creationTimestamp: timestamp(clock.now()) },
      spec: { audiences: aud, expirationSeconds, boundObjectRef: boundObjectRef ?? null },
      status: { token, expirationTimestamp: timestamp(clock.now() + expirationSeconds * 1000) },
    };
    return answer;
  }

  async #bind(namespace: string, account: string, { kind = "", name = "", uid }: ObjectReference) {
    const key = boundKinds.find((one) => one === kind.toLowerCase());
    if (key === undefined)
      throw newBadRequest(`cannot bind token to object of type /v1, Kind=${kind}`);
    const object = await this.#client.getIn<Pod>(`${key}s`, namespace, name);
    if (key === "pod" && object.spec?.serviceAccountName !== account) {
      throw newBadRequest(
        `cannot bind token for serviceaccount "${account}" to pod running with different serviceaccount name.`,
      );
    }
    if (uid && uid !== uidOf(object)) {
      throw newConflict(
        { group: "", resource: kind },
        name,
        `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`,
      );
    }
    return { [key]: referenceTo(object) };
  }

  /** In Unix seconds. */
  #now(): number {
    return parseTime(timestamp(this.#identity.clock.now())) / 1000;
  }
}
