import { describe, expect, it } from "vitest";
import { isChange } from "@/lib/contract/fix-review";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { Session } from "@/cluster/session/session";

describe("ssh", () => {
  const session = new Session({ kit: readClusterBundle(), drain, nodes: 1, addons: ["raft"] });
  const run = async (line: string) => (await session.play([line])).replace(/^\$ .*\n/, "");
  const faults = () => session.live.faults.active.map(({ kind, target }) => `${kind} ${target}`);
  const isRunning = (name: string) => session.live.cluster.process(name).running;
  const manifest = "/etc/kubernetes/manifests/etcd.yaml";

  it("runs a command line on a machine, with its input and exit code", async () => {
    expect(await run("echo hi | ssh root@etcd-2 'hostname; cat; exit 3'; echo $?")).toBe(
      "cp2\nhi\n3\n",
    );
    expect(await run("ssh nowhere ls")).toContain("The machines are: cp1, cp2, cp3, n1");
    expect(await run("systemctl status kubelet")).toContain("ssh MACHINE systemctl");
    expect(await run("ssh cp1 systemctl stop etcd")).toContain("etcd is a static pod");
  });

  it("stops a static pod while its manifest is gone", async () => {
    await run(`ssh cp3 sudo mv ${manifest} /tmp; ssh cp3 systemctl restart kubelet; sleep 4`);
    expect(isRunning("etcd-3")).toBe(false);
    expect(await run("kubectl get pod etcd-cp3 -n kube-system")).toContain("NotFound");
    expect(await run(`ssh cp3 'sed s/3.6/3.7/ /tmp/etcd.yaml > ${manifest}'`)).toContain(
      "not simulated",
    );
    await run(`ssh cp3 mv /tmp/etcd.yaml ${manifest}`);
    expect([isRunning("etcd-3"), faults()]).toEqual([true, []]);
  });

  it("restarts no container and heeds no manifest while the kubelet is stopped", async () => {
    await run("ssh cp3 'systemctl stop kubelet; crictl stop $(crictl ps -q --name etcd)'; sleep 4");
    expect(await run("ssh cp3 crictl ps -a --latest")).toMatch(/Exited +etcd +1 +etcd-cp3/);
    expect(await run("ssh cp3 systemctl status kubelet; echo $?")).toMatch(
      /inactive \(dead\)[^]*\n3\n$/,
    );
    await run("ssh cp3 systemctl start kubelet");
    expect(await run("ssh cp3 journalctl -u kubelet -n 3")).toMatch(
      /exited with code 137\n.*Started kubelet.*\n.*started container etcd/,
    );
    await run(`ssh cp3 'systemctl stop kubelet; rm ${manifest}'`);
    expect(isRunning("etcd-3")).toBe(true);
    await run("ssh cp3 systemctl start kubelet");
    expect(faults()).toEqual(["stop etcd-3"]);
  });

  it("shares its state with the command fault", async () => {
    await run("ssh cp3 systemctl stop kubelet; fault heal etcd-3");
    expect([isRunning("etcd-3"), faults()]).toEqual([true, []]);
    expect(await run(`ssh cp3 ls ${manifest}`)).toBe(`${manifest}\n`);
    await run("fault cut etcd; fault cut etcd-2; fault stop n1");
    expect(await run("ssh cp1 iptables -S OUTPUT")).toContain("--dport 2379 -j DROP");
    expect(await run("ssh cp2 ip -br link")).toMatch(/eth1 +DOWN/);
    await run(
      "ssh cp1 iptables -D OUTPUT 1; ssh cp2 ip link set eth1 up; ssh n1 systemctl start kubelet",
    );
    expect(faults()).toEqual([]);
    expect(await run("ssh cp1 iptables -A INPUT -p tcp --dport 22 -j DROP")).toContain(
      "not simulated",
    );
  });

  it("reads and stops a node's containers", async () => {
    await run("sleep 5; kubectl run web --image=web; sleep 5");
    const id = (await run("ssh n1 crictl ps -q --name web")).trim();
    await run(`ssh n1 crictl stop ${id}; sleep 15`);
    expect(await run(`ssh n1 crictl logs ${id}`)).toContain("starting web");
    expect(await run("kubectl get pod web")).toMatch(/Running +1 \(/);
  });

  it("opens a shell with the machine's prompt, which Ctrl+C and errors don't end", async () => {
    await session.play(["ssh cp2", "cd /etc/kubernetes/manifests"]);
    expect(session.prompt).toBe("root@cp2:/etc/kubernetes/manifests# ");
    expect(await session.play(["cat nothing"])).toContain("No such file");
    session.run(["while true; do sleep 1; done"]);
    await session.tick(2_000);
    session.interrupt();
    await session.tick(100);
    expect(await session.play(["for f in *; do", "echo $f", "done"])).toContain("etcd.yaml");
    expect(await session.play(["exit"])).toContain("Connection to cp2 closed.");
    expect(session.prompt).toBeUndefined();
    expect(await run("echo hostname | ssh cp3")).toBe("cp3\n");
  });

  it("reboots a machine, which forgets its firewall rules", async () => {
    const lines = ["ssh n1", "iptables -A OUTPUT -p tcp --dport 6443 -j DROP", "reboot"];
    expect(await session.play(lines)).toContain("Connection to n1 closed.");
    expect(faults()).toEqual(["cut n1", "cut kube-proxy-n1", "power-off n1"]);
    expect(await run("ssh n1 true")).toContain("No route to host");
    expect(await run("sleep 16; ssh n1 systemctl is-active kubelet")).toBe("active\n");
    expect(faults()).toEqual([]);
  });
});

it.each([
  ["ssh cp1 sudo systemctl restart kubelet", true],
  ["ssh cp1 'iptables -t filter -F'", true],
  ["ssh cp1 mv /etc/kubernetes/manifests/etcd.yaml /root", true],
  ["ssh n1 reboot", true],
  ["ssh cp1 systemctl status kubelet", false],
  ["ssh cp1 iptables -L -n", false],
  ["kubectl logs web | grep shutdown", false],
])("counts %s as a change: %s", (line, changes) => expect(isChange(line)).toBe(changes));
