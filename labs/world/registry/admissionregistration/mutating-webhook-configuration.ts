import type { MutatingWebhookConfiguration } from "@reconcile/api";
import { mutatingWebhookConfigurations as base } from "../../apiserver/resources/webhooks";
import { defineKind } from "../kind";

export const mutatingWebhookConfigurations = defineKind<MutatingWebhookConfiguration>({
  ...base,
  group: "admissionregistration.k8s.io",
  kind: "MutatingWebhookConfiguration",
  resource: "mutatingwebhookconfigurations",
  namespaced: false,
});
