import type {
  Authenticator,
  AuthorizerResult,
  HttpRequest,
  RoleRef,
  UserInfo,
} from "@reconcile/api";
import { comparedCases } from "@/labs/world/testing/hidden-case";
import { account, can, clusterRole, group, role, user, wants } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";
import * as reference from "./solution";

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  const compared = comparedCases(lab, reference);

  compared(
    "bindings",
    {
      en: "Other subjects, bindings and authorizers lead to the right decision",
      zh: "换用其他主体、绑定和授权器，判定同样正确",
    },
    async ({ resolver, authorizer, union_authorizer }) => {
      const rbac = new authorizer.RBACAuthorizer(
        new resolver.RuleResolver({
          roles: [
            { metadata: { name: "tuner", namespace: "lab" }, rules: [can("patch", "leases")] },
          ],
          clusterRoles: [{ metadata: { name: "audit" }, rules: [can("watch", "events")] }],
          clusterRoleBindings: [
            {
              metadata: { name: "auditors" },
              subjects: [group("qa")],
              roleRef: clusterRole("audit"),
            },
            {
              metadata: { name: "stale" },
              subjects: [user("erin")],
              roleRef: clusterRole("retired"),
            },
          ],
          roleBindings: [
            {
              metadata: { name: "tuners", namespace: "lab" },
              subjects: [user("dana"), account("cron")],
              roleRef: role("tuner"),
            },
          ],
        }),
      );

      const says = (result: AuthorizerResult) => ({ authorize: async () => result });
      const union = new union_authorizer.UnionAuthorizer(
        says({ decision: "NoOpinion", reason: "not a kubelet" }),
        rbac,
        {
          authorize: async ({ verb }) =>
            verb === "bind" ? { decision: "Deny", reason: "embargo" } : { decision: "NoOpinion" },
        },
      );

      const decisions: string[] = [];
      for (const question of [
        wants("watch", "events", { as: "erin", groups: ["qa"] }),
        wants("patch", "leases lock", { as: "dana", in: "lab" }),
        wants("patch", "leases lock", { as: "system:serviceaccount:lab:cron", in: "lab" }),
        wants("patch", "leases lock", { as: "system:serviceaccount:ci:cron", in: "lab" }),
        wants("patch", "leases lock", { as: "erin", in: "lab" }),
        wants("bind", "leases lock", { as: "dana" }),
      ]) {
        const { decision, reason = "" } = await union.authorize(question);
        decisions.push(`${decision}: ${reason}`);
      }
      return decisions;
    },
  );

  compared(
    "authn",
    {
      en: "The authenticators identify other users from their certificates and tokens",
      zh: "认证器能根据证书和令牌识别其他用户",
    },
    async ({ authenticators, union_authenticator, authentication }) => {
      const tokens = new Map<string, UserInfo>([
        ["k7.Qx2", { username: "dana", uid: "u-77", groups: ["qa", "oncall"] }],
        ["z9", { username: "erin" }],
      ]);
      const rejecting = (message: string): Authenticator => ({
        authenticateRequest: () => Promise.reject(new Error(message)),
      });

      const certificate = new authenticators.CertificateAuthenticator();
      const bearer = new authenticators.BearerTokenAuthenticator(tokens);
      const { UnionAuthenticator } = union_authenticator;

      const requests: Pick<HttpRequest, "headers" | "peer">[] = [
        { headers: {}, peer: { commonName: "frank", organizations: ["sre", "west"] } },
        { headers: { authorization: "beaRer k7.Qx2" } },
        {
          headers: { authorization: "Bearer z9" },
          peer: { commonName: "gwen", organizations: [] },
        },
        { headers: { authorization: "Bearer k7" } },
        { headers: { authorization: "Digest z9" } },
      ];

      const outcomes: unknown[] = [];
      for (const authenticator of [
        certificate,
        bearer,
        new authenticators.AuthenticatedGroupAdder(bearer),
        new UnionAuthenticator([rejecting("revoked"), bearer, certificate]),
        new UnionAuthenticator([bearer, rejecting("offline"), certificate], { failOnError: true }),
        authentication.newAuthenticator({ tokens, anonymous: true }),
        authentication.newAuthenticator({ tokens, anonymous: false }),
      ]) {
        for (const request of requests)
          outcomes.push(await identify(authenticator, { method: "GET", url: "/apis", ...request }));
      }
      return outcomes;
    },
  );

  compared(
    "granting",
    {
      en: "Other users can grant only what they hold or may bind",
      zh: "换作其他用户，同样只能授予自己拥有或有权绑定的权限",
    },
    async ({ escalation, resolver, authorizer }) => {
      const leases = [can("patch", "leases")];
      const nodes = [can("delete", "nodes")];
      const rules = new resolver.RuleResolver({
        roles: [{ metadata: { name: "tuner", namespace: "lab" }, rules: leases }],
        clusterRoles: [
          { metadata: { name: "drain" }, rules: nodes },
          { metadata: { name: "purge" }, rules: nodes },
          {
            metadata: { name: "delegate" },
            rules: [
              can("bind", "clusterroles.rbac.authorization.k8s.io", "drain"),
              can("escalate", "roles.rbac.authorization.k8s.io", "sandbox"),
            ],
          },
        ],
        clusterRoleBindings: [],
        roleBindings: [role("tuner"), clusterRole("delegate")].map((roleRef) => ({
          metadata: { name: roleRef.name, namespace: "lab" },
          subjects: [user("dana")],
          roleRef,
        })),
      });
      const rbac = new authorizer.RBACAuthorizer(rules);

      const outcomes: string[] = [];
      for (const [namespace, groups] of [
        ["lab", []],
        ["ci", []],
        ["ci", ["system:masters"]],
      ] as const) {
        const request = (name: string) => ({
          user: { username: "dana", groups: [...groups] },
          namespace,
          name,
        });
        for (const [name, granted] of [
          ["helper", leases],
          ["helper", nodes],
          ["sandbox", nodes],
        ] as const) {
          outcomes.push(
            await reasonOf(() =>
              escalation.mayWriteRole(
                request(name),
                { metadata: { name }, rules: granted },
                rules,
                rbac,
              ),
            ),
          );
        }

        const roleRefs: RoleRef[] = [role("tuner"), clusterRole("drain"), clusterRole("purge")];
        for (const roleRef of roleRefs) {
          outcomes.push(
            await reasonOf(() =>
              escalation.mayWriteBinding(
                request(""),
                { metadata: { name: "crew" }, roleRef },
                rules,
                rbac,
              ),
            ),
          );
        }
      }
      return outcomes;
    },
  );
}

async function identify(authenticator: Authenticator, request: HttpRequest): Promise<unknown> {
  try {
    const found = (await authenticator.authenticateRequest(request))?.user;
    return found && [found.username, [...(found.groups ?? [])].sort()];
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

async function reasonOf(write: () => Promise<void>): Promise<string> {
  try {
    await write();
    return "allowed";
  } catch (error) {
    return (error as { status?: { reason?: string } }).status?.reason ?? String(error);
  }
}
