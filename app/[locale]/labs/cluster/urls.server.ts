import {
  clusterAssetsUrl,
  readSandboxIndex,
  sandboxUrls,
} from "@/lib/grader/browser/assets.server";
import type { ClusterUrls } from "./services.client";

export async function clusterUrls(): Promise<ClusterUrls> {
  const [sandbox, assets] = await Promise.all([readSandboxIndex(), clusterAssetsUrl()]);
  return { ...sandboxUrls(sandbox), assets };
}
