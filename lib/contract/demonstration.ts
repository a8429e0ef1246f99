import type { Text } from "./text";

/** The query parameter of the cluster's page that names a lab whose demonstration to play. */
export const demonstrationParameter = "lab";

export const demonstrationPath = (locale: keyof Text, lab: string): string =>
  `/${locale}/labs/cluster?${demonstrationParameter}=${lab}`;
