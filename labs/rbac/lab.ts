import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "rbac",
  title: { en: "Build access control with RBAC", zh: "实现 RBAC：谁能做什么" },
  summary: {
    en: "Write the RBAC authorizer, the authenticators that identify users, and the checks that stop users from granting permissions they do not have.",
    zh: "实现 RBAC 授权器、识别用户的认证器，以及防止用户越权授予权限的检查。",
  },
  built: {
    en: "You have built the authorizer behind kubectl auth can-i, and the checks that prevent privilege escalation.",
    zh: "你实现了 kubectl auth can-i 背后的授权器，以及防止提权的检查。",
  },
  stages: { rules: 21, bindings: 81, authn: 32, giving: 42, granting: 78 },
  points: 30,
  files: [
    { path: "rules.ts", stage: "rules" },
    { path: "subjects.ts", stage: "bindings" },
    { path: "resolver.ts", stage: "bindings" },
    { path: "authorizer.ts", stage: "bindings" },
    { path: "union_authorizer.ts", stage: "bindings" },
    { path: "authenticators.ts", stage: "authn" },
    { path: "union_authenticator.ts", stage: "authn" },
    { path: "authentication.ts", stage: "authn" },
    { path: "covers.ts", stage: "giving" },
    { path: "escalation.ts", stage: "granting" },
    { path: "aggregation.ts", stage: "granting" },
  ],
  notNeededBy: {
    "rules.ts": ["authn"],
    "subjects.ts": ["authn", "giving"],
    "resolver.ts": ["authn", "giving"],
    "authorizer.ts": ["authn", "giving"],
    "union_authorizer.ts": ["authn", "giving", "granting"],
    "authenticators.ts": ["giving", "granting"],
    "union_authenticator.ts": ["giving", "granting"],
    "authentication.ts": ["giving", "granting"],
  },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "rules.verb-group-resource",
  referenceFuel: 64,
});
