import { hash } from "node:crypto";
import { metaPolicy } from "@/lib/config/security-headers";

/**
 * Returns the sandbox page for a script, and the content security policy to serve it with. Both are
 * constant for a build. The page also contains the policy, because a static site has no headers.
 */
export function sandboxPage(script: string): { readonly html: string; readonly policy: string } {
  // The text of a script element must not contain its end tag.
  const inline = script.replaceAll("</script", "<\\/script");
  const digest = hash("sha256", inline, "base64");
  const policy = [
    "default-src 'none'",
    // Allow the page's script by its digest. The workers are blobs, and they evaluate code.
    `script-src 'sha256-${digest}' 'unsafe-eval' blob:`,
    "worker-src blob:",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'self'",
    // Keeps the origin opaque even if somebody opens the page directly.
    "sandbox allow-scripts",
  ].join("; ");
  return {
    html: `<!doctype html><html lang="en"><meta charset="utf-8">${metaPolicy(policy)}<title>Sandbox</title><script>${inline}</script></html>\n`,
    policy,
  };
}
