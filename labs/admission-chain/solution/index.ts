// Written from lab.ts by `npm run generate`.
export * as admission_chain from "./admission_chain";
export * as default_toleration_seconds from "./default_toleration_seconds";
export * as rules from "./rules";
export * as failure_policy from "./failure_policy";
export * as matcher from "./matcher";
export * as webhook_source from "./webhook_source";
export * as admission_review from "./admission_review";
export * as webhook_client from "./webhook_client";
export * as reinvocation from "./reinvocation";
export * as mutating_webhook from "./mutating_webhook";
export * as validating_webhook from "./validating_webhook";
export * as config from "./config";
export * as webhook_errors from "./webhook_errors";
export * as base64 from "./base64";
export * as namespace_lifecycle from "./namespace_lifecycle";
