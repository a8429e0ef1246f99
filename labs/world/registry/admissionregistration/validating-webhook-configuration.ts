import type { ValidatingWebhookConfiguration } from "@reconcile/api";
import { validatingWebhookConfigurations as base } from "../../apiserver/resources/webhooks";
import { defineKind } from "../kind";

export const validatingWebhookConfigurations = defineKind<ValidatingWebhookConfiguration>({
  ...base,
  group: "admissionregistration.k8s.io",
  kind: "ValidatingWebhookConfiguration",
  resource: "validatingwebhookconfigurations",
  namespaced: false,
});
