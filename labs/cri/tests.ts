import { suite } from "@/lib/grader/harness/api";
import { bundleTests } from "./behaviours/bundles";
import { changeTests } from "./behaviours/changes";
import { containerTests } from "./behaviours/containers";
import { removalTests, stopTests } from "./behaviours/endings";
import { failureTests } from "./behaviours/failures";
import { imageStoreTests } from "./behaviours/image-store";
import { imageTests } from "./behaviours/images";
import { layerTests } from "./behaviours/layers";
import { policyTests } from "./behaviours/policies";
import { referenceTests } from "./behaviours/references";
import { sandboxTests } from "./behaviours/sandboxes";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("reference", { en: "Stage 1: image names", zh: "阶段 1：镜像名称" }, () =>
    referenceTests(lab),
  );
  lab.group("layers", { en: "Stage 2: layers", zh: "阶段 2：镜像层" }, () => layerTests(lab));
  lab.group("changes", { en: "Stage 3: building a layer", zh: "阶段 3：生成镜像层" }, () =>
    changeTests(lab),
  );
  lab.group("images", { en: "Stage 4: images on a node", zh: "阶段 4：节点上的镜像" }, () => {
    imageTests(lab);
    imageStoreTests(lab);
  });
  lab.group("policy", { en: "Stage 5: when to pull", zh: "阶段 5：何时拉取" }, () =>
    policyTests(lab),
  );
  lab.group("bundle", { en: "Stage 6: the bundle", zh: "阶段 6：bundle" }, () => bundleTests(lab));
  lab.group(
    "sandbox",
    { en: "Stage 7: a sandbox for the pod", zh: "阶段 7：为 Pod 创建沙箱" },
    () => sandboxTests(lab),
  );
  lab.group("container", { en: "Stage 8: run a container", zh: "阶段 8：运行容器" }, () =>
    containerTests(lab),
  );
  lab.group("stop", { en: "Stage 9: stop a container", zh: "阶段 9：停止容器" }, () =>
    stopTests(lab),
  );
  lab.group("runtime", { en: "Stage 10: leave nothing behind", zh: "阶段 10：清理干净" }, () => {
    removalTests(lab);
    failureTests(lab);
  });
});
