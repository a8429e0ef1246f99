import type { Pod } from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { claimTemplate, newSet } from "../play/fixtures";
import { nameOf, podIndexLabel, podNameLabel } from "../starter/objects";
import type { Builder } from "./student";

const named = (name: string): Pod => ({ metadata: { name } });

export const fromTemplate: Pod = frozen({
  metadata: {
    labels: { app: "db" },
    annotations: { team: "shop" },
    ownerReferences: [{ apiVersion: "apps/v1", kind: "StatefulSet", name: "db", uid: "set-1" }],
  },
  spec: {
    containers: [{ name: "db", image: "db:1" }],
    volumes: [
      { name: "tmp", emptyDir: {} },
      { name: "data", emptyDir: {} },
    ],
  },
});

export const volumesOf = ({ spec }: Pod) =>
  [...(spec?.volumes ?? [])].sort((a, b) => (a.name < b.name ? -1 : 1));

export function identityTests(lab: Builder): void {
  lab.test(
    "identity.ordinal",
    { en: "The ordinal is the number at the end of the name", zh: "序号是名字末尾的数字" },
    (t) => {
      const cases = {
        "db-0": 0,
        "db-12": 12,
        "shard-3-db-7": 7,
        db: -1,
        "db-": -1,
        "db-4x": -1,
        "db-4-x": -1,
        db4: -1,
      };
      for (const [name, ordinal] of Object.entries(cases)) {
        t.expect(t.student.identity.ordinalOf(frozen(named(name))), {
          en: `\`ordinalOf\` returned the wrong ordinal for the pod ${name}.`,
          zh: `对 Pod ${name}，\`ordinalOf\` 返回的序号不对。`,
        }).toBe(ordinal);
      }
    },
  );

  lab.test(
    "identity.member",
    { en: "A similar name does not make a pod a member", zh: "名字相似的 Pod 不算成员" },
    (t) => {
      const cases = {
        "db-0": true,
        "db-31": true,
        "db-backup-0": false,
        "db-1-0": false,
        "my-db-0": false,
        db: false,
        "db-x": false,
      };
      for (const [name, isMember] of Object.entries(cases)) {
        t.expect(t.student.identity.isMemberOf(frozen(newSet()), frozen(named(name))), {
          en: `\`isMemberOf\` gave the wrong answer for the StatefulSet db and the pod ${name}.`,
          zh: `对 StatefulSet db 和 Pod ${name}，\`isMemberOf\` 的结果不对。`,
        }).toBe(isMember);
      }
    },
  );

  lab.test(
    "identity.names",
    { en: "A pod gets its name, labels and DNS name", zh: "Pod 得到名字、标签和 DNS 名称" },
    (t) => {
      for (const ordinal of [0, 11]) {
        const name = `db-${ordinal}`;
        const pod = t.student.identity.withIdentity(frozen(newSet()), fromTemplate, ordinal);
        t.expect(
          { name: nameOf(pod), hostname: pod.spec?.hostname, subdomain: pod.spec?.subdomain },
          {
            en: `\`withIdentity\` gave ordinal ${ordinal} the wrong names. The \`serviceName\` is peers.`,
            zh: `\`withIdentity\` 给序号 ${ordinal} 起的名字不对。\`serviceName\` 是 peers。`,
          },
        ).toEqual({ name, hostname: name, subdomain: "peers" });
        t.expect(pod.metadata?.labels, {
          en: `${name} should have the template's labels and two of its own.`,
          zh: `${name} 应当带有模板的标签，外加两个自己的标签。`,
        }).toEqual({ app: "db", [podNameLabel]: name, [podIndexLabel]: `${ordinal}` });
      }
    },
  );

  lab.test(
    "identity.keeps-rest",
    {
      en: "The rest of the pod stays, but the identity wins",
      zh: "其余字段保持不变，身份字段优先",
    },
    (t) => {
      const { metadata, spec } = fromTemplate;
      const labels = { [podNameLabel]: "old-9", [podIndexLabel]: "9" };
      const copied = frozen({
        metadata: { ...metadata, name: "old-9", labels },
        spec: { containers: spec!.containers, hostname: "old-9", subdomain: "old", priority: 7 },
      });
      const pod = t.student.identity.withIdentity(frozen(newSet()), copied, 1);
      expectEach(
        t,
        [pod.metadata?.annotations, pod.metadata?.ownerReferences, pod.spec?.containers],
        {
          en: "`withIdentity` should keep the pod's annotations, owner and containers.",
          zh: "`withIdentity` 应当保留 Pod 的注解、属主和容器。",
        },
        ["`annotations`", "`ownerReferences`", "`containers`"],
      ).toEqual([metadata?.annotations, metadata?.ownerReferences, spec?.containers]);
      expectEach(
        t,
        [pod.metadata?.labels?.[podNameLabel], pod.spec?.hostname, pod.spec?.subdomain],
        {
          en: "The template has its own name label, hostname and subdomain. Those of db-1 should replace them.",
          zh: "模板自带名字标签、hostname 和 subdomain，它们都应被 db-1 的值取代。",
        },
        [{ en: "The name label", zh: "名字标签" }, "`hostname`", "`subdomain`"],
      ).toEqual(["db-1", "db-1", "peers"]);
      expectEach(
        t,
        [nameOf(pod), pod.metadata?.labels?.[podIndexLabel]],
        {
          en: "The template has its own name and index label. Those of db-1 should replace them.",
          zh: "模板自带名字和序号标签，它们都应被 db-1 的值取代。",
        },
        [
          { en: "The name", zh: "名字" },
          { en: "The index label", zh: "序号标签" },
        ],
      ).toEqual(["db-1", "1"]);
      t.expect(pod.spec?.priority, {
        en: "`withIdentity` should keep the other fields of the pod's spec, such as `priority`.",
        zh: "`withIdentity` 应当保留 Pod spec 里的其他字段，比如 `priority`。",
      }).toBe(7);
    },
  );

  lab.test(
    "identity.volumes",
    { en: "Each ordinal mounts its own claims", zh: "每个序号挂载自己的 PVC" },
    (t) => {
      const set = frozen(
        newSet({ volumeClaimTemplates: [claimTemplate("data"), claimTemplate("wal")] }),
      );
      t.expect(t.student.identity.claimName(set, claimTemplate("wal"), 2), {
        en: "`claimName` returned the wrong name for the template wal and the pod db-2.",
        zh: "对模板 wal 和 Pod db-2，`claimName` 返回的名字不对。",
      }).toBe("wal-db-2");
      t.expect(volumesOf(t.student.identity.withIdentity(set, fromTemplate, 2)), {
        en: "The claim templates are data and wal, and the pod template has the volumes data and tmp. db-2 got the wrong volumes.",
        zh: "PVC 模板是 data 和 wal，Pod 模板里有 data 和 tmp 两个卷。db-2 得到的卷不对。",
      }).toEqual([
        { name: "data", persistentVolumeClaim: { claimName: "data-db-2" } },
        { name: "tmp", emptyDir: {} },
        { name: "wal", persistentVolumeClaim: { claimName: "wal-db-2" } },
      ]);
      const diskless = frozen(newSet({ volumeClaimTemplates: undefined }));
      t.expect(volumesOf(t.student.identity.withIdentity(diskless, fromTemplate, 0)), {
        en: "Without claim templates, the pod should keep its own volumes.",
        zh: "没有 PVC 模板时，Pod 应当保留原有的卷。",
      }).toEqual(volumesOf(fromTemplate));
    },
  );
}
