import { hash, timingSafeEqual } from "node:crypto";
import { guarded } from "@/lib/site/json-route";
import { siteMetrics } from "@/lib/admin/metrics";
import { environment } from "@/lib/config";
import { database } from "@/lib/db";

export const dynamic = "force-dynamic";

const digest = (text: string) => hash("sha256", text, "buffer");

/** For Prometheus, which must send METRICS_TOKEN as its bearer token. */
export const GET = guarded(async ({ headers }) => {
  const env = environment();
  if (!env.METRICS_TOKEN)
    return new Response("Metrics are off. Set METRICS_TOKEN to turn them on.\n", { status: 404 });
  if (
    !timingSafeEqual(
      digest(headers.get("authorization") ?? ""),
      digest(`Bearer ${env.METRICS_TOKEN}`),
    )
  ) {
    return new Response("Send the header Authorization: Bearer <METRICS_TOKEN>.\n", {
      status: 401,
      headers: { "www-authenticate": "Bearer" },
    });
  }
  return new Response(await siteMetrics(database(), env), {
    headers: {
      "content-type": "text/plain; version=0.0.4; charset=utf-8",
      "cache-control": "no-store",
    },
  });
});
