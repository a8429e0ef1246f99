import { expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { RecordedSession } from "./recording";

const stage = { kit: readClusterBundle(), drain, nodes: 1 };
const opening = { seed: 1, locale: "en", lineup: { own: [], mistakes: [] } } as const;

it("tells the commands that change a cluster from those that look at it, also in a replay", async () => {
  const played = new RecordedSession(stage, opening, {});
  const lines: [line: string, isChange: boolean][] = [
    ["kubectl get pods", false],
    ["kubectl run web --image=nginx; sleep 10", true],
    ["echo $(kubectl describe pod web) > note.txt; kubectl logs web", false],
    ["kubectl delete pod other", false],
    ["kubectl delete pod web --dry-run=server", false],
    ["kubectl exec web -- touch /tmp/mine", true],
    ["kubectl exec web -- ls /tmp", false],
    ["addon enable coredns", true],
    ["ssh n1 systemctl stop kubelet", true],
    ["fault heal", true],
    ["why pod/web", false],
  ];
  for (const [index, [line, isChange]] of lines.entries()) {
    await played.apply({ type: "save", files: { "a.txt": line } });
    await played.apply({ type: "run", lines: [line], isFast: true });
    await played.session.tick(0);
    expect(played.lastChange === index + 1, line).toBe(isChange);
  }
  await played.apply({ type: "save", files: {}, removed: ["note.txt"] });
  await played.apply({ type: "save", files: { "b.txt": "" } });

  const again = new RecordedSession(stage, opening, {});
  await again.repeat(played.recording);
  expect(again.lastChange).toBe(played.lastChange);
  expect(again.session.shell.files.has("note.txt")).toBe(false);
});
