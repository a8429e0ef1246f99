import { environment } from "@/lib/config";
import { sitemap } from "@/lib/site/sitemap";
import { hasCluster } from "../[locale]/labs/cluster/listing";

export const dynamic = "force-dynamic";

export async function GET(request: Request): Promise<Response> {
  if (environment().REQUIRE_SIGN_IN === "1") return new Response(null, { status: 404 });
  return new Response(await sitemap(request, await hasCluster("en")), {
    headers: { "content-type": "application/xml; charset=utf-8" },
  });
}
