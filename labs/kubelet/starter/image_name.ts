/** Helpers for image names. Given. */

const part = "[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*";
const host =
  "(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)(?:\\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*(?::[0-9]+)?";
const pattern = new RegExp(
  `^(?:${host}/)?${part}(?:/${part})*(?::(?<tag>\\w[\\w.-]{0,127}))?(?:@(?<digest>[A-Za-z][\\w.+-]*:[0-9a-fA-F]{32,}))?$`,
);

/**
 * Adds the tag `latest` to a name that has neither a tag nor a digest. Returns undefined for an
 * invalid image name.
 */
export function withDefaultTag(image: string): string | undefined {
  const { groups } = pattern.exec(image) ?? {};
  // A string of 64 hex digits is an image id, which cannot be pulled from a registry.
  if (groups === undefined || /^[0-9a-f]{64}$/.test(image)) return undefined;
  return groups.tag === undefined && groups.digest === undefined ? `${image}:latest` : image;
}

/** Returns the API server's default for a container that has no `imagePullPolicy`. */
export function defaultPullPolicy(image: string): "Always" | "IfNotPresent" {
  const { tag } = pattern.exec(withDefaultTag(image) ?? "")?.groups ?? {};
  return tag === "latest" ? "Always" : "IfNotPresent";
}
