import { hash } from "node:crypto";

/**
 * The content security policy of a page.
 *
 * Scripts come from this server, are one of the page's own by their hash, or carry the request's nonce. Styles may be inline because the editor and the headless
 * primitives position things with style attributes; a style runs no code. Workers may be blobs because the editor starts
 * its workers that way. The sandbox of the labs is framed from this server and is served with a stricter policy of its own.
 *
 * The policy omits `strict-dynamic`, which would allow anything that those scripts load.
 * @param nonce unpredictable, fresh for each rendering, base64
 * @param development the bundler's dev server evaluates code and speaks over a web socket
 * @param known texts of inline scripts that may run
 */
export function contentSecurityPolicy(
  nonce: string,
  development: boolean,
  known: readonly string[] = [],
): string {
  const scripts = [
    "'self'",
    ...known.map(hashSource),
    nonceSource(nonce),
    ...(development ? ["'unsafe-eval'"] : []),
  ];
  return [
    "default-src 'none'",
    `script-src ${scripts.join(" ")}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    "media-src 'self'",
    "font-src 'self' data:",
    `connect-src 'self'${development ? " ws: wss:" : ""}`,
    "worker-src 'self' blob:",
    "frame-src 'self'",
    "manifest-src 'self'",
    "object-src 'none'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join("; ");
}

/**
 * The same policy for a page that many readers get, where a nonce would be no secret: in its place, the hashes of the inline scripts
 * that carried it.
 */
export function policyWithoutNonce(
  policy: string,
  nonce: string,
  scripts: readonly string[],
): string {
  return policy.replace(nonceSource(nonce), scripts.map(hashSource).join(" "));
}

/** A policy as a `<meta>` element, for a host that sends no headers. Two directives work only in a header. */
export function metaPolicy(policy: string): string {
  const directives = policy.split("; ").filter((one) => !/^(frame-ancestors|sandbox) /.test(one));
  return `<meta http-equiv="Content-Security-Policy" content="${directives.join("; ")}"/>`;
}

function nonceSource(nonce: string): string {
  return `'nonce-${nonce}'`;
}

function hashSource(script: string): string {
  return `'sha256-${hash("sha256", script, "base64")}'`;
}
