import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { expectScheduling, expectSetup } from "./behaviours/pending";
import { expectExit, expectWaiting } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";
import { crashing, event, exited, running, unscheduled, waiting } from "./samples";

/** The visible rules of each stage, with other names and numbers. hidden.ts covers the last two stages. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "waiting",
    {
      en: "diagnoseWaiting explains other images and messages",
      zh: "diagnoseWaiting 能诊断其他镜像和消息",
    },
    (t) => {
      const image = "mirror.example/ledger:7";
      const limited = `Failed to pull image "${image}": 429 Too Many Requests`;
      expectWaiting(
        t,
        waiting("ImagePullBackOff", "Retrying later"),
        { cause: "image.rateLimited", object: image, evidence: limited },
        {
          image,
          events: [
            event("Failed", limited, 6),
            event("Failed", 'Failed to pull image "cache:3": not found', 8),
          ],
        },
      );
      expectWaiting(t, waiting("CreateContainerConfigError", 'configmap "tax-rates" not found'), {
        cause: "config.configMapMissing",
        object: "tax-rates",
      });
      expectWaiting(t, waiting("SignatureError", "no signature"), {
        cause: "unknown",
        evidence: "SignatureError: no signature",
      });
    },
  );

  hiddenCase(
    lab,
    "exit",
    {
      en: "diagnoseExit explains other exit codes, logs and events",
      zh: "diagnoseExit 能诊断其他退出码、日志和事件",
    },
    (t) => {
      expectExit(
        t,
        crashing(exited(73)),
        { cause: "app.error", evidence: "ledger is locked" },
        { log: "opening\nledger is locked\n" },
      );
      expectExit(
        t,
        crashing(exited(127)),
        { cause: "command.notFound", object: "ruby" },
        { log: "bash: ruby: command not found" },
      );
      expectExit(t, crashing(exited(128, "StartError", 'exec: "audit": permission denied')), {
        cause: "command.notExecutable",
        object: "audit",
      });

      const kill = "Container ledger failed liveness probe";
      const status = { ...running(true, exited(2)), name: "ledger" };
      expectExit(
        t,
        status,
        { cause: "app.liveness", evidence: kill },
        { events: [event("Killing", kill, 14)] },
      );
      expectExit(t, status, undefined, { events: [event("Killing", kill, 3)] });
    },
  );

  hiddenCase(
    lab,
    "scheduling",
    {
      en: "diagnoseScheduling picks the reason from other messages",
      zh: "diagnoseScheduling 能从其他消息里选出原因",
    },
    (t) => {
      expectScheduling(
        t,
        unscheduled(
          "0/31 nodes are available: 9 Insufficient example.com/fpga, 22 node(s) didn't have free ports. preemption: 31 No victims.",
        ),
        { cause: "schedule.resource", object: "example.com/fpga" },
      );
      expectScheduling(
        t,
        unscheduled(
          "0/17 nodes are available: 3 node(s) had untolerated taint(s), 14 node(s) were unschedulable.",
        ),
        { cause: "schedule.cordoned" },
      );
    },
  );

  hiddenCase(
    lab,
    "setup",
    {
      en: "diagnoseSetup picks the warning from other events",
      zh: "diagnoseSetup 能从其他事件里选出警告",
    },
    (t) => {
      const attach = event("FailedAttachVolume", 'Multi-Attach error for volume "pvc-81"', 7);
      const vague = event("FailedSync", "the runtime is slow", 12);
      expectSetup(t, [attach, vague], { cause: "volume.attachedElsewhere", object: "pvc-81" });
      expectSetup(t, [attach, event("Pulled", "ledger:7", 9), vague], {
        cause: "unknown",
        evidence: "the runtime is slow",
      });
    },
  );
}
