import { absoluteUrl } from "@/lib/site/public-url";

export const dynamic = "force-dynamic";

export function GET(request: Request): Response {
  return new Response(
    `User-agent: *\nDisallow: /api/\n\nSitemap: ${absoluteUrl("/sitemap.xml", request)}\n`,
  );
}
