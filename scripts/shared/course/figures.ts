import { rmSync } from "node:fs";
import path from "node:path";
import { platformRecord } from "@/lib/grader/publish/tool-digests";
import { runCompiler } from "../../build-tools/run-node";
import type { Step } from "../../build-tools/run-steps";
import { root as platform } from "../../launcher/root.mjs";
import { linkTree } from "../site/link-files";
import type { Workspace } from "./workspace";

/** Builds the site with a course's figures in it, using the workspace's copy of the platform. This takes minutes. */
export function figuresStep({ folder }: Workspace): Step {
  const script = (file: string, ...args: string[]) =>
    runCompiler(["--import", "tsx", path.join(folder, "scripts", file), ...args], folder);
  const published = path.join(".next", "standalone", "public");
  return {
    name: "figures",
    title: "site with the course's figures",
    after: [],
    // The workspace's own build then decides which of its steps are due.
    reads: [
      platformRecord,
      "app",
      "cluster",
      "labs",
      "lib",
      "scripts",
      "next.config.mjs",
      "proxy.ts",
    ],
    without: /\.mdx?$|\/mutants\.yaml$/,
    makes: [".next/standalone/serve.mjs", published],
    async run() {
      await script("build.ts", "web");
      await script("build-tools/server-programs.ts");
      await script("build-tools/license-list.ts");
      rmSync(path.join(folder, published), { recursive: true });
      linkTree(path.join(platform, published), path.join(folder, published));
    },
  };
}
