import { referenceStore, specOf, web, webApp } from "@/labs/server-side-apply/public/predictions";

/** A variable after somebody has changed its value, and the pipeline has then left it out. */
export function dropEditedVariable(): string {
  const store = referenceStore();
  store.apply("ci", webApp({ env: [{ name: "DB_HOST", value: "old" }] }));
  store.edit("kubectl-set", web, ({ spec }) => (spec.env![0]!.value = "new"));
  store.apply("ci", webApp({}));
  return `DB_HOST: ${specOf(store).env?.[0]?.value ?? "removed"}`;
}
