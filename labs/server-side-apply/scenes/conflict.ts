import { scene } from "@/lib/contract/scene";
import { webApp } from "../play/objects";
import { conflictsIn } from "../play/store";
import { fieldsOf, pipeline, referenceStore, scale, server, specOf } from "./shared/server";

export default scene({
  layout: ["pipeline hpa", "server server"],
  places: { pipeline, server, hpa: { kind: "process", label: "HPA" } },
  links: ["pipeline > server", "hpa > server"],
  controls: {
    force: {
      label: { en: "The next release", zh: "下一次发布" },
      options: [
        { value: false, label: "apply" },
        { value: true, label: { en: "apply with force", zh: "强制 apply" } },
      ],
    },
  },
  run({ show }, { force }) {
    const store = referenceStore();
    const send = [{ from: "pipeline", to: "server", label: "apply" }];

    store.apply("ci", webApp({ image: "v1", replicas: 3 }));
    show(
      {
        en: "The pipeline applies two fields, and owns both.",
        zh: "流水线 apply 了两个字段，两个都归它。",
      },
      { pipeline: ["image: v1", "replicas: 3"], server: fieldsOf(store) },
      { send },
    );

    scale(store, 8);
    show(
      {
        en: "The autoscaler changes `replicas`. An update never conflicts, and takes the field.",
        zh: "HPA 修改了 `replicas`。update 从不冲突，直接拿走这个字段。",
      },
      { server: fieldsOf(store, "new") },
      { send: [{ from: "hpa", to: "server", label: "update" }] },
    );

    show(
      {
        en: "The next release has a new image, and still says 3.",
        zh: "下一次发布换了镜像，副本数仍然写着 3。",
      },
      { pipeline: [{ label: "image: v2", tone: "new" }, "replicas: 3"], server: fieldsOf(store) },
    );

    try {
      store.apply("ci", webApp({ image: "v2", replicas: 3 }), force);
      show(
        {
          en: "The pipeline takes `replicas` back, and five busy pods are deleted.",
          zh: "流水线夺回了 `replicas`，五个正忙的 Pod 被删除。",
        },
        { server: fieldsOf(store, "fail") },
        { send },
      );
    } catch (error) {
      const rival = Object.keys(conflictsIn(error)).join();
      show(
        {
          en: `The release would change a field of \`${rival}\`. The whole apply is refused, so the image stays too.`,
          zh: `这次发布会改动 \`${rival}\` 的字段。整个 apply 被拒绝，镜像也没有更新。`,
        },
        { server: { items: fieldsOf(store, "warn"), note: "409 Conflict" } },
        { send },
      );
    }
    return specOf(store);
  },
});
