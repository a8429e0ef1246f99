/**
 * npm run record-starters
 *
 * Adds the fingerprints of the built labs' starters to lib/site/released-starters.json. Run it before a release, so that later releases
 * recognize the files that students were given in this one.
 */
import { writeFileSync } from "node:fs";
import { allLabs } from "@/lib/site/labs";
import released from "@/lib/site/released-starters.json" with { type: "json" };
import { starterHashes } from "@/lib/site/starter-hashes";

const built = (await allLabs()).map((lab) => [lab.id, starterHashes(lab).join(" ")]);
writeFileSync(
  new URL("../../lib/site/released-starters.json", import.meta.url),
  `${JSON.stringify({ ...released, ...Object.fromEntries(built) }, null, 2)}\n`,
);
