/** The request with which each chapter ends. */
import type { Text } from "@/lib/contract/text";
import { say } from "@/cluster/tools/why/words";
import type { LoggedDecision } from "../decision-log";
import { clientNode, page } from "./manifest";
import { patience, type NodeRun } from "./run";

/** Waits until the pod is ready, and the Service's rule leads to it. */
export async function waitForRule(run: NodeRun): Promise<void> {
  const { node } = run;
  await run.expect(
    patience,
    () => node.isReady,
    say("The pod did not become ready", "Pod 没有就绪"),
  );
  await run.expect(
    patience,
    () => node.forwardsTo === node.address,
    say("No rule leads to the pod", "没有规则把请求转给 Pod"),
  );
}

/** Returns the decisions of the latest sync in which the client's kube-proxy wrote a rule. */
export function listRuleDecisions(run: NodeRun): LoggedDecision[] {
  const all = run.decisionsOf("kube-proxy", 0);
  const own = all.filter(({ process }) => process === `kube-proxy-${clientNode}`);
  const written = own.findLast(({ file }) => file === "proxier.ts");
  return own.filter(({ time }) => time === written?.time);
}

/** Sends a request to the Service, and returns whether the response is the page from the disk. */
export async function requestPage(run: NodeRun): Promise<boolean> {
  const output = await run.readOutput("curl web");
  run.check(
    !output.includes("curl:"),
    say("The request did not reach the pod", "请求没有到达 Pod"),
  );
  return output.includes(page);
}

export const pageIsGone: Text = say("The page is gone from the disk", "磁盘上的页面不见了");

export function showResponse(
  run: NodeRun,
  stop: { title: Text; say: Text; decisions?: readonly LoggedDecision[] },
): void {
  run.addStop({
    ...stop,
    place: "client",
    send: [
      { from: "client", to: "proxy", label: "GET /" },
      { from: "proxy", to: "pod", label: "GET /" },
    ],
    marks: { client: { tone: "ok", items: [{ label: "200 OK", tone: "ok", from: "pod" }] } },
  });
}

/** Ends a chapter with a request that must return the page. */
export async function showRecovery(run: NodeRun, text: Text): Promise<void> {
  await run.type("kubectl get pod web");
  run.check(await requestPage(run), pageIsGone);
  showResponse(run, { title: say("The pod serves its page", "Pod 照常返回页面"), say: text });
}
