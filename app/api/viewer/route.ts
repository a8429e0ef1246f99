import { externalProviders, viewerOfRequest } from "@/lib/auth";
import { guarded } from "@/lib/site/json-route";

/** Who is asking: for pages that are the same for everybody and learn it in the browser. */
export const GET = guarded(async (request) => ({
  viewer: await viewerOfRequest(request),
  providers: externalProviders(),
}));
