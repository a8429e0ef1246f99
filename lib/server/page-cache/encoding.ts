import Negotiator from "negotiator";

export type Encoding = "br" | "gzip" | "identity";

/** The published types predate the `preferred` option. */
interface WithPreference {
  encoding(available: string[], options: { preferred: string[] }): string | undefined;
}

/** Smallest output first. */
const available: Encoding[] = ["br", "gzip", "identity"];

/** The encoding that the client's Accept-Encoding header prefers. Ties go to the smallest output. */
export function chooseEncoding(accepted: string | undefined): Encoding {
  const negotiator: WithPreference = new Negotiator({ headers: { "accept-encoding": accepted } });
  return (
    (negotiator.encoding(available, { preferred: available }) as Encoding | undefined) ?? "identity"
  );
}
