import { spawnSync } from "node:child_process";
import { courseVersion as version } from "@/lib/contract/kubernetes-version";
import { apiServerMissing, kubectlProgram } from "./api-server";

// The answers are recorded from the course's version. Others word their messages differently.
const { stdout } = spawnSync(kubectlProgram, ["version", "--client"], { encoding: "utf8" });

/** Why real kubectl can't play the cases here. */
export const kubectlSkipReason = stdout?.includes(`v${version}.`)
  ? undefined
  : `kubectl ${version} is not installed here (conda-forge: kubernetes-client=${version})`;

/** Why a real control plane can't play the cases here. The kubectl that is used comes with the server. */
export const controlPlaneSkipReason = apiServerMissing ?? kubectlSkipReason;
