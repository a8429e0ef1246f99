/** A checkout and the full package have the cluster in their own build. cluster-source.student.ts replaces this file in the students' package. */
import { readFileSync } from "node:fs";
import path from "node:path";
import type { Locale } from "@/lib/i18n/locales";
import { buildCluster, root } from "../built-labs";

export interface ClusterSource {
  /** Makes the files available. A command calls this before `read`. */
  prepare(locale: Locale): Promise<void>;
  /** Returns the content of one of the cluster's JSON files. */
  read(name: string): unknown;
}

export const clusterSource: ClusterSource = {
  prepare: buildCluster,
  read: (name) => JSON.parse(readFileSync(path.join(root, "build", "cluster", name), "utf8")),
};
