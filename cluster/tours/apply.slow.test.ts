/** The content check proves what the lesson prints. These tests prove what it says beyond that. */
import { expect, it } from "vitest";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { ApplyRun } from "./apply/run";

const runWithout = (process: string) =>
  ApplyRun.of(readClusterBundle(), { before: [`fault stop ${process}`], look: [] });

it("continues the chain when the controller manager is back", async () => {
  const run = await runWithout("controller-manager");
  expect(run.stopsAt).toBe("deployment");
  const repair = ["fault heal", "sleep 20", "curl web"];
  expect(await run.session.play(repair)).toContain("Hello from web-");
});

it("writes the rule on other nodes while kube-proxy on n1 is stopped", async () => {
  const run = await runWithout("kube-proxy-n1");
  expect(run.stopsAt).toBe("proxy");
  const { chains } = run.session.live.cluster.machines.get("n3")!.netfilter;
  const endpoints = chains.get(`TCP ${run.serviceAddress}:80`)?.rules.flatMap(({ to }) => to ?? []);
  expect(endpoints?.[0]).toMatchObject({ port: 8080, ready: true });
});
