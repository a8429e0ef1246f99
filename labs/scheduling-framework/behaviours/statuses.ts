import type { Code, PluginStatus } from "@reconcile/api";

export const says = (code: Code, ...reasons: string[]): PluginStatus => ({ code, reasons });

export const shown = (status: PluginStatus | undefined): string =>
  status === undefined
    ? "Success"
    : `${status.code} of ${status.plugin ?? "nobody"}: ${status.reasons.join(", ")}`;

/** The code and the plugin's name, without the wording. No status is the same as Success. */
export const outcome = (status: PluginStatus | undefined): string =>
  status === undefined || status.code === "Success"
    ? "Success"
    : `${status.code} of ${status.plugin ?? "nobody"}`;
