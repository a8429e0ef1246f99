import { fromRoot } from "@/lib/browser/site-url";
import { environment } from "@/lib/config";

/**
 * The absolute URL of a path, for canonical links, preview images and the sitemap. It is undefined
 * unless the host has given the site's URL, in `NEXTAUTH_URL` or with `reconcile export --url`.
 */
export function publicUrl(path: string): string | undefined {
  const exported = globalThis.reconcileStaticSite;
  if (!exported) {
    const site = environment().NEXTAUTH_URL;
    return site && new URL(path, site).href;
  }
  if (!exported.publicUrl) return undefined;
  exported.onPath?.(path);
  return exported.publicUrl + fromRoot(path);
}

/** The absolute URL of a path. If the host has not given the site's URL, the request's is used. */
export function absoluteUrl(path: string, request: Pick<Request, "url" | "headers">): string {
  const origin = new URL(request.url);
  const host = request.headers.get("host") ?? origin.host;
  // Setting a host that has no port would keep the server's own.
  origin.port = "";
  origin.host = host;
  origin.protocol = request.headers.get("x-forwarded-proto") ?? origin.protocol;
  return publicUrl(path) ?? new URL(path, origin).href;
}
