/** `npm run check-kubernetes [AREA...]`: builds the cluster, and plays cases against it with both kubectls. */
import { startVitest } from "vitest/node";
import { buildCluster } from "@/scripts/shared/built-labs";

await buildCluster();
process.env.AREAS = process.argv.slice(2).join(",");
await startVitest(["kubernetes/page-kubectl", "kubernetes/real-kubectl"], { run: true });
