import { newForbidden, newServiceUnavailable, type Lease, type Node } from "@reconcile/api";
import { frozen, requireThis } from "@/labs/world/testing/given";
import { leaseTime, nodeWith, outcomeOf, Server } from "./fixtures";
import type { Builder, Context } from "./student";

export function leaseScene(t: Context, name = "n1") {
  const sim = t.sim();
  const server = new Server<Lease>(sim, "leases");
  const lease = new t.student.heartbeat.NodeLease(requireThis(t, server.client), name, sim.clock);
  /** Waits ten seconds, and renews the Lease. */
  const renew = () => sim.drive(() => sim.clock.sleep(10_000).then(() => lease.renew()));
  return { sim, server, lease, renew, stored: () => server.table.objects.get(name) };
}

export function leaseTests(lab: Builder): void {
  registrationTests(lab);

  lab.test(
    "lease.creates",
    { en: "The first renewal creates the Lease", zh: "第一次续约时创建 Lease" },
    async (t) => {
      const { renew, stored } = leaseScene(t);
      await renew();
      t.expect(stored()?.spec, {
        en: "The spec of the Lease n1, after a renewal at 10 s",
        zh: "第 10 秒续约之后，名为 n1 的 Lease 的 spec",
      }).toEqual({ holderIdentity: "n1", leaseDurationSeconds: 40, renewTime: leaseTime(10) });
    },
  );

  lab.test(
    "lease.renews",
    { en: "Each later renewal is a single request", zh: "之后每次续约只发一个请求" },
    async (t) => {
      const { server, renew, stored } = leaseScene(t);
      await renew();
      server.requests.length = 0;
      for (let i = 0; i < 3; i++) await renew();
      t.expect(stored()?.spec?.renewTime, {
        en: "renewTime after a renewal at 40 s",
        zh: "第 40 秒续约之后的 renewTime",
      }).toBe(leaseTime(40));
      t.expect(
        server.requests.map(({ verb }) => verb),
        {
          en: "The requests of three renewals after the first",
          zh: "第一次之后的三次续约所发的请求",
        },
      ).toEqual(["update", "update", "update"]);
    },
  );

  lab.test(
    "lease.restart",
    {
      en: "A restarted kubelet continues with its old Lease",
      zh: "kubelet 重启后沿用原来的 Lease",
    },
    async (t) => {
      const { server, renew, stored } = leaseScene(t);
      const spec = { holderIdentity: "n1", leaseDurationSeconds: 40, renewTime: leaseTime(0) };
      server.table.put({
        metadata: { name: "n1", labels: { rack: "7" } },
        spec: {
          ...spec,
          holderIdentity: "someone-else",
          leaseDurationSeconds: 15,
          leaseTransitions: 3,
        },
      });
      await renew();
      t.expect(stored()?.spec, {
        en: "A Lease with another holder, another duration and leaseTransitions existed before the first renewal, at 10 s. The renewal should replace its whole spec. The spec afterward",
        zh: "第 10 秒首次续约之前，已经有一个持有者和有效期都不同、还带着 leaseTransitions 的 Lease。续约应当整个替换它的 spec。续约后的 spec",
      }).toEqual({ ...spec, renewTime: leaseTime(10) });
      t.expect(stored()?.metadata?.labels, {
        en: "The Lease's labels should stay as they were",
        zh: "Lease 的标签应保持不变",
      }).toEqual({ rack: "7" });
    },
  );

  lab.test(
    "lease.rejects",
    { en: "A renewal that fails says so", zh: "续约失败时要报错" },
    async (t) => {
      const { sim, server, lease } = leaseScene(t);
      server.intercept = () => {
        throw newServiceUnavailable("the server is starting");
      };
      t.expect(await sim.drive(() => outcomeOf(lease.renew())), {
        en: "Every request fails. The outcome of renew()",
        zh: "所有请求都失败时，renew() 的结果",
      }).toBe("rejected");
    },
  );

  lab.test(
    "lease.recovers",
    {
      en: "Renewals continue after someone edits or deletes the Lease",
      zh: "Lease 被别人修改或删除后，续约能够恢复",
    },
    async (t) => {
      const { server, renew, stored } = leaseScene(t);
      const twice = async () => {
        await outcomeOf(renew());
        await outcomeOf(renew());
        return stored()?.spec?.renewTime;
      };
      await renew();
      server.table.put({ ...stored(), metadata: { name: "n1", labels: { rack: "7" } } });
      t.expect(await twice(), {
        en: "Someone labeled the Lease at 10 s. renewTime after renewals at 20 and 30 s",
        zh: "第 10 秒有人给 Lease 加了标签。第 20、30 秒各续约一次之后的 renewTime",
      }).toBe(leaseTime(30));
      t.expect(stored()?.metadata?.labels, {
        en: "The other writer's label should survive",
        zh: "别人加的标签应当保留",
      }).toEqual({ rack: "7" });
      server.table.objects.clear();
      t.expect(await twice(), {
        en: "Someone deleted the Lease at 30 s. renewTime after renewals at 40 and 50 s",
        zh: "第 30 秒有人删除了 Lease。第 40、50 秒各续约一次之后的 renewTime",
      }).toBe(leaseTime(50));
    },
  );

  lab.test(
    "lease.any-failure",
    { en: "One failed request costs at most one renewal", zh: "一个请求失败，最多耽误一次续约" },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const sim = t.sim();
          const server = new Server<Lease>(sim, "leases");
          const client = calls.wrap("leases", server.client, () =>
            newServiceUnavailable("try again"),
          );
          const lease = new t.student.heartbeat.NodeLease(client, "n1", sim.clock);
          let failures = 0;
          for (const seconds of [10, 20, 30, 40]) {
            await sim.advance(1000 * seconds - sim.now);
            if ((await sim.drive(() => outcomeOf(lease.renew()))) === "rejected") {
              failures++;
            } else {
              t.expect(server.table.objects.get("n1")?.spec?.renewTime, {
                en: `renew() resolved at ${seconds} s. The stored renewTime`,
                zh: `第 ${seconds} 秒的 renew() 成功返回了。此时存储的 renewTime`,
              }).toBe(leaseTime(seconds));
            }
          }
          t.expect(failures, {
            en: "The number of renewals that failed, out of four",
            zh: "四次续约中失败的次数",
          }).toBeLessThanOrEqual(1);
        },
        { lostResponses: /create|update/, perName: 2 },
      ),
  );
}

function registrationTests(lab: Builder): void {
  const scene = (t: Context) => {
    const sim = t.sim();
    const server = new Server<Node>(sim, "nodes");
    const register = async () => {
      const done = t.student.heartbeat.register(
        requireThis(t, server.client),
        frozen(nodeWith("n1", "True")),
        sim.clock,
      );
      let hasEnded = false;
      void outcomeOf(done).then(() => (hasEnded = true));
      await sim.advance(60_000);
      t.expect(hasEnded, {
        en: "register should have returned within a minute. It is done once the Node is created, or if the Node already exists",
        zh: "register 应当在一分钟内返回。Node 创建成功或者已经存在，注册就完成了",
      }).toBe(true);
      await done;
    };
    return { server, register };
  };

  lab.test(
    "lease.registers",
    { en: "A new kubelet creates its Node", zh: "新的 kubelet 创建自己的 Node" },
    async (t) => {
      const { server, register } = scene(t);
      await register();
      t.expect(server.table.objects.get("n1")?.status, {
        en: "The status of the stored Node n1",
        zh: "已存储的 Node n1 的 status",
      }).toEqual(nodeWith("n1", "True").status);
    },
  );

  lab.test(
    "lease.registered-before",
    { en: "A Node that exists is left as it is", zh: "已经存在的 Node 保持原样" },
    async (t) => {
      const { server, register } = scene(t);
      const old = server.table.put({ ...nodeWith("n1", "Unknown"), spec: { unschedulable: true } });
      await register();
      t.expect(server.table.read("n1"), {
        en: "The Node after its kubelet has registered again",
        zh: "kubelet 再次注册之后的 Node",
      }).toEqual(old);
    },
  );

  lab.test(
    "lease.register-retries",
    {
      en: "Registration outlasts an API server that is down",
      zh: "API Server 不可用时，注册会一直重试",
    },
    async (t) => {
      const { server, register } = scene(t);
      const errors = [
        ...Array.from({ length: 6 }, () => new Error("connection refused")),
        newServiceUnavailable("the server is starting"),
        newForbidden({ group: "", resource: "nodes" }, "n1", "the roles are not loaded yet"),
      ];
      server.intercept = (verb) => {
        if (verb === "create" && errors.length > 0) throw errors.shift()!;
      };
      await register();
      t.expect(server.table.objects.has("n1"), {
        en: "Eight attempts failed, with various errors. The Node should exist in the end",
        zh: "前八次尝试因各种错误而失败，最终 Node 应当存在",
      }).toBe(true);
      const times = server.requests.filter(({ verb }) => verb === "create").map(({ time }) => time);
      const pauses = times.slice(1).map((time, i) => time - times[i]!);
      t.expect(Math.min(...pauses), {
        en: "The shortest pause between two attempts, in ms",
        zh: "两次尝试之间最短的间隔（毫秒）",
      }).toBeGreaterThanOrEqual(100);
      t.expect(Math.max(...pauses), {
        en: "The longest pause between two attempts, in ms",
        zh: "两次尝试之间最长的间隔（毫秒）",
      }).toBeLessThanOrEqual(7_000);
    },
  );
}
