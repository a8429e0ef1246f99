export type Encoding = "br" | "gzip" | "identity";

/** What a client likes best of the forms that a page is kept in, by its Accept-Encoding; of those it likes equally, the shortest. */
export function chooseEncoding(accepted: string | undefined): Encoding {
  const wishes = new Map(
    (accepted ?? "").split(",").map((entry) => {
      const [name = "", ...parameters] = entry.toLowerCase().split(";");
      const quality = parameters.map((one) => /^\s*q\s*=\s*([\d.]+)\s*$/.exec(one)?.[1]);
      return [name.trim(), Number(quality.find(Boolean) ?? 1)] as const;
    }),
  );
  const wish = (name: Encoding) =>
    wishes.get(name) ?? wishes.get("*") ?? (name === "identity" ? Number.MIN_VALUE : 0);
  const best = (["br", "gzip", "identity"] as const).reduce((a, b) => (wish(b) > wish(a) ? b : a));
  return wish(best) > 0 ? best : "identity";
}
