import { newBadRequest } from "@reconcile/api";
import type {
  Authorizer,
  KubernetesObject,
  PolicyRule,
  RESTStorage,
  ServedResource,
  UserInfo,
} from "@reconcile/api";

interface AccessReview extends KubernetesObject {
  readonly spec?: {
    readonly namespace?: string;
    readonly user?: string;
    readonly groups?: string[];
    readonly resourceAttributes?: Readonly<Record<string, string>>;
    readonly nonResourceAttributes?: Readonly<Record<string, string>>;
  };
}

const subjectOf = ({ spec }: AccessReview): UserInfo => ({
  username: spec?.user ?? "",
  groups: spec?.groups ?? [],
});

/** What `kubectl auth` posts: questions for the authorizer. They are answered and never stored. */
export function accessReviews(
  authorizer: Authorizer,
  resolver: {
    rulesFor(user: UserInfo, namespace: string): Iterable<{ readonly rule: PolicyRule }>;
  },
): ServedResource[] {
  async function answer(review: AccessReview, user: UserInfo) {
    const { resourceAttributes, nonResourceAttributes } = review.spec ?? {};
    const asked = resourceAttributes ?? nonResourceAttributes;
    if (!asked) {
      throw newBadRequest(
        "exactly one of nonResourceAttributes or resourceAttributes must be specified",
      );
    }

    const {
      verb = "",
      namespace = "",
      group = "",
      version = "*",
      resource = "",
      subresource = "",
      name = "",
      path = "",
    } = asked;

    const { decision, reason } = await authorizer.authorize({
      user,
      verb,
      namespace,
      resource,
      subresource,
      name,
      path,
      apiGroup: group,
      apiVersion: version,
      resourceRequest: asked === resourceAttributes,
    });

    return {
      ...review,
      status: {
        allowed: decision === "Allow",
        ...(decision === "Deny" && { denied: true }),
        reason,
      },
    };
  }

  const served = (group: string, kind: string, storage: RESTStorage): ServedResource => ({
    group,
    kind,
    storage,
    version: "v1",
    resource: `${kind.toLowerCase()}s`,
    namespaced: false,
  });

  return [
    served("authorization.k8s.io", "SelfSubjectAccessReview", {
      create: ({ user }, review) => answer(review, user),
    }),
    served("authorization.k8s.io", "SelfSubjectRulesReview", {
      async create({ user }, review: AccessReview) {
        if (!review.spec?.namespace) throw newBadRequest("no namespace on request");
        const rules = [...resolver.rulesFor(user, review.spec.namespace)].map(({ rule }) => rule);
        const resourceRules = rules.filter(({ resources }) => resources?.length);
        const nonResourceRules = rules.filter(({ nonResourceURLs }) => nonResourceURLs?.length);
        return { ...review, status: { resourceRules, nonResourceRules, incomplete: false } };
      },
    }),
    served("authorization.k8s.io", "SubjectAccessReview", {
      create: (_context, review) => answer(review, subjectOf(review)),
    }),
    {
      ...served("authorization.k8s.io", "LocalSubjectAccessReview", {
        async create({ namespace }, review: AccessReview) {
          if (review.spec?.resourceAttributes?.namespace !== namespace) {
            throw newBadRequest(
              `spec.resourceAttributes.namespace must match namespace: ${namespace}`,
            );
          }
          return answer(review, subjectOf(review));
        },
      }),
      namespaced: true,
    },
    served("authentication.k8s.io", "SelfSubjectReview", {
      create: async ({ user }, review) => ({ ...review, status: { userInfo: user } }),
    }),
  ];
}
