import type { ServiceAccount } from "@reconcile/api";
import { defineKind } from "../kind";

export const serviceAccounts = defineKind<ServiceAccount>({
  kind: "ServiceAccount",
  resource: "serviceaccounts",
  shortNames: ["sa"],
});
