/** The parts of a student's repository that `reconcile get --all` and a track's download have in common, besides the README. */
import { studentPackageName } from "@/lib/config/student-package";
import { tutorFile } from "./lab-files";
import { draftsFolder, hasPassedStage, labsFolder, type RepositoryLab } from "./readme";

/** A kubeconfig contains credentials. `*kubeconfig*` would also hide source files. */
const kubeconfigs = [
  "kubeconfig",
  "*.kubeconfig",
  "*kubeconfig*.yaml",
  "*kubeconfig*.yml",
  ".kube/",
];

/** The patterns for the `.gitignore` of any project of a student's. */
export const alwaysIgnored: readonly string[] = ["node_modules/", ".reconcile/", ...kubeconfigs];

/** `reconcile get` restores a lab's files among these in a clone. */
export const ignoredInRepository: readonly string[] = [
  ...alwaysIgnored,
  studentPackageName,
  ".vscode/",
  "HINTS.md",
  `${labsFolder}/*/${tutorFile}`,
  `${draftsFolder}/*/${tutorFile}`,
];

/** The repository's scripts besides the commands. */
export function listRepositoryScripts(labs: readonly RepositoryLab[]): Record<string, string> {
  const hasCluster = labs.some(({ isPart, status }) => isPart && hasPassedStage(status));
  return hasCluster ? { start: `reconcile cluster --parts ${labsFolder}` } : {};
}
