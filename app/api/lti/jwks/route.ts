import { classSite } from "@/lib/site/classes";
import { guarded } from "@/lib/site/json-route";
import { toolKey } from "@/lib/classes/lti/keys";

export const GET = guarded(async () => ({ keys: [(await toolKey(await classSite())).publicJwk] }));
