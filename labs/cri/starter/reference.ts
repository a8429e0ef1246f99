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

/**
 * Stage 1. Splits a reference into its parts, without filling in defaults. Throws an RpcError with
 * the code INVALID_ARGUMENT if it is malformed.
 */
export function parseReference(text: string): Reference {
  throw new Error("not written yet: parseReference");
}

/** The inverse of parseReference. Given. */
export function formatReference({ domain, path, tag, digest }: Reference): string {
  return [domain && `${domain}/`, path, tag && `:${tag}`, digest && `@${digest}`].join("");
}

/** Stage 1. Expands a short name to a full reference: `nginx` becomes `docker.io/library/nginx`. */
export function normalizeReference(text: string): Reference {
  throw new Error("not written yet: normalizeReference");
}

/**
 * Stage 1. Returns the reference that the runtime pulls: the full name with either a tag or a
 * digest. The placeholder below knows only names like `web:1`, which is enough to run containers.
 */
export function pullReference(text: string): Reference {
  const [name = "", tag = ""] = text.split(":");
  return { domain: "docker.io", path: `library/${name}`, tag, digest: "" };
}

/**
 * Returns the image id if `text` is one, with or without the `sha256:` prefix. Returns undefined
 * for a name. Given.
 */
export function imageId(text: string): string | undefined {
  const digest = text.startsWith("sha256:") ? text : `sha256:${text}`;
  return digestPattern.test(digest) ? digest : undefined;
}
