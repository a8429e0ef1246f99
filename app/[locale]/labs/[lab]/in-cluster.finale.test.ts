import { expect, it, onTestFinished, vi } from "vitest";
import { inCluster } from "./in-cluster";

vi.mock("../cluster/listing", () => ({ hasCluster: async () => false }));

it("offers and exports the operator's finale in a course without the cluster's page", async () => {
  const onPath = vi.fn();
  vi.stubGlobal("reconcileStaticSite", { root: "./", onPath });
  onTestFinished(() => void vi.unstubAllGlobals());
  const href = "/en/labs/cluster/finale/operator";
  expect(await inCluster("operator", "en")).toMatchObject({ href, runsOwnCode: true });
  expect(onPath).toHaveBeenCalledWith(href);
  expect(await inCluster("workqueue", "en")).toBeUndefined();
});
