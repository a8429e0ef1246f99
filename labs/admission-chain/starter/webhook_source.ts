import type { ObjectMeta, ValidatingWebhook } from "@reconcile/api";

export interface Hook<W> {
  /**
   * `<configuration>/<webhook>/<n>`. A configuration can have several webhooks with the same name,
   * so n is a counter, starting at 0, that tells them apart.
   */
  readonly uid: string;
  readonly webhook: W;
}

/** Stage 7. Returns the webhooks of all configurations, in call order. */
export function hooksOf<W extends ValidatingWebhook>(
  configurations: readonly { metadata?: ObjectMeta; webhooks?: W[] }[],
): Hook<W>[] {
  throw new Error("not written yet: hooksOf");
}
