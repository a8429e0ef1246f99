import { viewerOfRequest } from "@/lib/auth";
import { findHiddenRefusal, openHiddenTests } from "@/lib/site/hidden-tests";
import { guarded } from "@/lib/site/json-route";
import { requireLab } from "@/lib/site/require-lab";

/** A lab's tests with the hidden ones, for those who may run them. With `?check`, it only says why it would refuse them. */
export const GET = guarded(async (request, param) => {
  const lab = await requireLab(param("lab"));
  const viewer = await viewerOfRequest(request);
  if (!new URL(request.url).searchParams.has("check")) return openHiddenTests(viewer, lab);

  return { message: (await findHiddenRefusal(viewer, lab))?.text };
});
