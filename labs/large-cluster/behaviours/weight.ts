import { deepCopy, type Pod } from "@reconcile/api";
import { megabytes, megabytesSent, negotiate } from "../play/list-cost";
import { podAt } from "../play/pods";
import { fieldsInUse, formatAnnotation } from "../starter/agent";
import { expectWithin } from "./budget";
import type { Builder, Context } from "./student";

function expectFormat(t: Context, metadataOnly: boolean, budget: number): void {
  const format = negotiate(t.student.weight.acceptHeader(metadataOnly));
  if (format) {
    expectWithin(t, megabytesSent(format), budget, {
      en: `MB sent for 150,000 pods, as ${format.encoding}`,
      zh: `以 ${format.encoding} 传输 150000 个 Pod 的数据量（MB）`,
    });
  }
  t.expect(format, {
    en: "The server should pick protobuf from your Accept header (undefined means 406 Not Acceptable)",
    zh: "服务端应根据你的 Accept 请求头选择 protobuf（undefined 表示 406 Not Acceptable）",
  }).toEqual({ encoding: "protobuf", metadataOnly });
}

export function expectUsable(t: Context, pod: Pod): void {
  t.expect(fieldsInUse(t.student.weight.trimPod(deepCopy(pod))), {
    en: "fieldsInUse should read the same values from the trimmed pod as from the original",
    zh: "fieldsInUse 从裁剪后的 Pod 读到的内容应与原来相同",
  }).toEqual(fieldsInUse(pod));
}

export function weightTests(lab: Builder): void {
  lab.test(
    "weight.protobuf",
    { en: "Pods are requested as protobuf", zh: "用 protobuf 传输 Pod" },
    (t) => expectFormat(t, false, 400),
  );
  lab.test(
    "weight.metadata",
    {
      en: "A client that only counts pods requests only their metadata",
      zh: "只做统计的客户端只取元数据",
    },
    (t) => expectFormat(t, true, 250),
  );
  lab.test(
    "weight.fallback",
    {
      en: "A resource that doesn't support protobuf can still be read",
      zh: "不支持 protobuf 的资源也能读取",
    },
    (t) => {
      for (const metadataOnly of [false, true]) {
        t.expect(negotiate(t.student.weight.acceptHeader(metadataOnly), false), {
          en: "A server that supports only JSON should still accept your Accept header (undefined means 406 Not Acceptable)",
          zh: "只支持 JSON 的服务端也应能接受你的 Accept 请求头（undefined 表示 406 Not Acceptable）",
        }).toEqual({ encoding: "JSON", metadataOnly });
      }
    },
  );
  lab.test(
    "weight.usable",
    {
      en: "A trimmed pod keeps every field that the agent reads",
      zh: "裁剪后的 Pod 保留所有用得到的字段",
    },
    (t) => {
      expectUsable(t, podAt("node-1", 9));
      expectUsable(t, podAt("node-1", 25));
      expectUsable(t, {
        metadata: { annotations: { [formatAnnotation]: "" } },
        spec: { containers: [{ name: "b" }, { name: "a" }], initContainers: [{ name: "init" }] },
        status: { phase: "Pending" },
      });
      expectUsable(t, { metadata: { name: "bare" }, spec: { containers: [{ name: "app" }] } });
    },
  );
  lab.test(
    "weight.cache",
    { en: "All caches together fit in 60 MB", zh: "所有缓存加起来不超过 60 MB" },
    (t) =>
      expectWithin(t, megabytes(t.student.weight.trimPod(podAt("node-1", 9))), 60, {
        en: "Size in MB of 150,000 trimmed pods, measured as JSON",
        zh: "150000 个裁剪后的 Pod 按 JSON 计算的大小（MB）",
      }),
  );

  lab.test(
    "weight.no-format",
    {
      en: "A pod without the format annotation is trimmed too",
      zh: "没有格式注解的 Pod 同样要裁剪",
    },
    (t) => {
      expectWithin(t, megabytes(t.student.weight.trimPod(podAt("node-1", 7))), 60, {
        en: "Size in MB of 150,000 trimmed pods that have annotations, but not the format annotation",
        zh: "150000 个带有其他注解、但没有格式注解的 Pod 裁剪后的大小（MB）",
      });
    },
  );
}
