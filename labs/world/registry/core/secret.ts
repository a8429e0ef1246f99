import type { Secret } from "@reconcile/api";
import { age, at, data, name } from "../../printers/columns";
import { defineKind } from "../kind";

export const secrets = defineKind<Secret>({
  kind: "Secret",
  resource: "secrets",

  columns: [name, at("Type", ".type", "Opaque"), data, age],
});
