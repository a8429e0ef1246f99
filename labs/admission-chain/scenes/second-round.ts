import { scene, type PlaceState } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import { admitFigure, type FigureStep } from "../figure";

const healthy = { behaviour: "up", failurePolicy: "Fail" } as const;
const hooks = {
  mirror: healthy,
  sidecar: healthy,
  "mirrored-only": healthy,
  "small-pods": healthy,
};

/** The place of each webhook that the scene draws. */
const placeOf: Readonly<Record<string, string>> = {
  mirror: "mirror",
  sidecar: "sidecar",
  "mirrored-only": "check",
};

function captionOf({ name, round, outcome }: FigureStep): Text {
  if (name === "sidecar") {
    return {
      en: "`sidecar` adds a container, which `mirror` has not seen.",
      zh: "`sidecar` 加了一个容器，`mirror` 没有见过它。",
    };
  }
  if (name === "mirror") {
    return round === 1
      ? { en: "`mirror` rewrites the only image.", zh: "`mirror` 改写了唯一的镜像。" }
      : {
          en: "Second round: the pod has changed since `mirror` saw it, so `mirror` is called again.",
          zh: "第二轮：Pod 在 `mirror` 之后又被改过，所以再次调用 `mirror`。",
        };
  }
  return outcome === "denied"
    ? {
        en: "The check sees the finished pod, and finds `proxy:1`.",
        zh: "检查看到的是最终的 Pod，发现了 `proxy:1`。",
      }
    : {
        en: "The check sees the finished pod. Both images come from the mirror.",
        zh: "检查看到的是最终的 Pod，两个镜像都来自公司的仓库。",
      };
}

export default scene({
  layout: ["client . etcd", "mirror sidecar check"],
  phone: ["client mirror", ". sidecar", "etcd check"],
  places: {
    client: { kind: "process", label: "alice" },
    mirror: { kind: "process", label: "mirror" },
    sidecar: { kind: "process", label: "sidecar" },
    check: { kind: "process", label: "mirrored-only" },
    etcd: { kind: "store", label: "etcd" },
  },
  links: ["client > mirror", "mirror - sidecar", "sidecar > check", "check > etcd"],
  controls: {
    reinvocationPolicy: { label: "reinvocationPolicy", options: ["Never", "IfNeeded"] },
  },
  async run({ show, drain }, { reinvocationPolicy }) {
    const outcome = await admitFigure({ hooks, reinvocationPolicy }, drain);
    const images = new Map([["app", "app:1"]]);
    const podAt = (place: string): Record<string, PlaceState> => ({
      client: [],
      mirror: [],
      sidecar: [],
      check: [],
      [place]: [...images].map(([id, image]) => ({
        id,
        label: image.replace(".local/", "…"),
        tone: image.startsWith("mirror.local/") ? undefined : ("warn" as const),
      })),
    });

    show(
      { en: "alice creates a pod with one container.", zh: "alice 创建一个只有一个容器的 Pod。" },
      podAt("client"),
    );
    for (const step of outcome.steps) {
      const place = placeOf[step.name];
      if (place === undefined) continue;
      for (const change of step.changes) {
        const [, container, image] = /^containers\[(.+)\]\.image: (.+)$/.exec(change) ?? [];
        if (container && image) images.set(container, image);
      }
      show(captionOf(step), podAt(place));
    }
    if (outcome.error === undefined) {
      show(
        {
          en: "Both images now come from the mirror, so the pod is stored.",
          zh: "两个镜像都已改为公司的仓库，Pod 写入存储。",
        },
        podAt("etcd"),
      );
    } else {
      show(
        {
          en: "alice is refused for an image that she never asked for.",
          zh: "alice 被拒绝了，可那个镜像根本不是她写的。",
        },
        { check: { tone: "fail" }, client: [{ label: "403", tone: "fail", from: "check" }] },
      );
    }
    return outcome;
  },
});
