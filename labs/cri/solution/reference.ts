import { RpcError } from "@reconcile/api";
import {
  digestPattern,
  domainPattern,
  mostPathCharacters,
  pathPattern,
  tagPattern,
} from "./grammar";

/** The parts of an image reference. A missing part is "". */
export interface Reference {
  /** The registry's host, including the port. */
  readonly domain: string;
  readonly path: string;
  readonly tag: string;
  readonly digest: string;
}

const hub = "docker.io";
const official = "library/";

/**
 * Splits a reference into its parts, without filling in defaults (distribution/reference, Parse). A
 * colon after the last slash starts the tag. An earlier colon starts a port.
 */
export function parseReference(text: string): Reference {
  const [named, digest] = cut(text, text.indexOf("@"));
  const colon = named.lastIndexOf(":");
  const [name, tag] = cut(named, colon > named.lastIndexOf("/") ? colon : -1);
  const slash = name.indexOf("/");
  const host = name.slice(0, Math.max(slash, 0));
  const domain = domainPattern.test(host) ? host : "";
  const path = domain === "" ? name : name.slice(slash + 1);
  const valid =
    pathPattern.test(path) &&
    path.length <= mostPathCharacters &&
    (tag === undefined || tagPattern.test(tag)) &&
    (digest === undefined || digestPattern.test(digest));
  if (!valid) throw new RpcError("INVALID_ARGUMENT", `invalid reference format: "${text}"`);
  return { domain, path, tag: tag ?? "", digest: digest ?? "" };
}

/** The inverse of parseReference. Given. */
export function formatReference({ domain, path, tag, digest }: Reference): string {
  return [domain && `${domain}/`, path, tag && `:${tag}`, digest && `@${digest}`].join("");
}

/**
 * Expands a short name to a full reference. The default registry is Docker Hub
 * (ParseNormalizedNamed).
 */
export function normalizeReference(text: string): Reference {
  if (/^[a-f0-9]{64}$/.test(text))
    throw new RpcError("INVALID_ARGUMENT", `"${text}" is an id, not a name`);
  const [first, rest] = cut(text, text.indexOf("/"));
  const isHost = rest !== undefined && (/[.:A-Z]/.test(first) || first === "localhost");
  const [host, name] = isHost ? [first, rest] : [hub, text];
  const domain = host === "index.docker.io" ? hub : host;
  const isOfficial = domain === hub && !name.includes("/");
  return parseReference(`${domain}/${isOfficial ? official : ""}${name}`);
}

/**
 * Returns the reference to pull, which has either a tag or a digest. A digest makes the tag
 * unnecessary (ParseDockerRef).
 */
export function pullReference(text: string): Reference {
  const reference = normalizeReference(text);
  if (reference.digest !== "") return { ...reference, tag: "" };
  return { ...reference, tag: reference.tag || "latest" };
}

/**
 * Returns the image id if `text` is one, with or without the `sha256:` prefix. Returns undefined
 * for a name. Given.
 */
export function imageId(text: string): string | undefined {
  const digest = text.startsWith("sha256:") ? text : `sha256:${text}`;
  return digestPattern.test(digest) ? digest : undefined;
}

/**
 * Splits `text` around the character at index `at`. If `at` is -1, returns the whole text and
 * undefined.
 */
function cut(text: string, at: number): [before: string, behind: string | undefined] {
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)];
}
