/** The students' package downloads the cluster from their site. */
import { type ClusterFiles, loadClusterFiles } from "../student/cluster-download";
import type { ClusterSource } from "./cluster-source";

let files: ClusterFiles = {};

export const clusterSource: ClusterSource = {
  async prepare(locale) {
    files = await loadClusterFiles((text) => console.error(text[locale]));
  },
  read: (name) => files[name],
};
