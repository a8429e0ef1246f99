import { newBadRequest } from "@reconcile/api";
import type {
  Authorizer,
  KubernetesObject,
  RESTStorage,
  ServedResource,
  UserInfo,
} from "@reconcile/api";

interface AccessReview extends KubernetesObject {
  readonly spec?: {
    readonly user?: string;
    readonly groups?: string[];
    readonly resourceAttributes?: Readonly<Record<string, string>>;
    readonly nonResourceAttributes?: Readonly<Record<string, string>>;
  };
}

/** What `kubectl auth` posts: questions for the authorizer. They are answered and never stored. */
export function accessReviews(authorizer: Authorizer): ServedResource[] {
  async function answer(review: AccessReview, user: UserInfo) {
    const { resourceAttributes, nonResourceAttributes } = review.spec ?? {};
    const asked = resourceAttributes ?? nonResourceAttributes;
    if (!asked)
      throw newBadRequest(
        "exactly one of nonResourceAttributes or resourceAttributes must be specified",
      );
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
      ...{ user, verb, namespace, resource, subresource, name, path },
      apiGroup: group,
      apiVersion: version,
      resourceRequest: asked === resourceAttributes,
    });
    return {
      ...review,
      status: { allowed: decision === "Allow", denied: decision === "Deny", reason },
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
    served("authorization.k8s.io", "SubjectAccessReview", {
      create: (_context, review: AccessReview) =>
        answer(review, { username: review.spec?.user ?? "", groups: review.spec?.groups ?? [] }),
    }),
    served("authentication.k8s.io", "SelfSubjectReview", {
      create: async ({ user }, review) => ({ ...review, status: { userInfo: user } }),
    }),
  ];
}
