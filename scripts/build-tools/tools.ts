/**
 * Bundles the command line, and the programs that it starts for a course, into build/tools. The
 * package and the images run these bundles, which need only the package's `dependencies`.
 */
import { writeFileAtomic } from "@/lib/files";
import { compilerDigest } from "@/lib/grader/publish/tool-digests";
import { publisherDigest } from "@/lib/grader/publish/inputs";
import { root } from "../launcher/root.mjs";
import { bundleTools } from "./bundle-tools";
import { toolFile } from "./project";
import { bundleRenderer, rendererFile } from "./render-text";
import { textCompilerDigest } from "./source-digests";

const entries = [
  "cli/main",
  "shared/course/course",
  "shared/course/preview-server",
  "shared/missions/prover",
  "build-tools/content",
  "build-tools/course-cluster",
  "build-tools/labs-step",
  "build-tools/mistakes",
  "build-tools/test-labs",
  "build-tools/try-labs",
];

await bundleTools(entries, { splitting: true });
writeFileAtomic(toolFile(rendererFile), await bundleRenderer());
writeFileAtomic(
  toolFile("digests.json"),
  JSON.stringify({
    compiler: compilerDigest(root),
    publisher: publisherDigest(root),
    texts: textCompilerDigest(root),
  }),
);
