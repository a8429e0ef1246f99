import { expect, it } from "vitest";
import { listUnitTests } from "../build-tools/project-files";
import { listAuthorsFolders } from "./authors-folders";

it("keeps an added lesson and a Vitest lab out of the platform's own checks", () => {
  const files = [
    "content/state/etcd/predictions.ts",
    "content/state/quotas/predictions.ts",
    "labs/quotas/1-basics.test.ts",
    "labs/quotas/solution/quotas.ts",
    "labs/workqueue/figure.test.ts",
    "labs/workqueue/solution/queue.ts",
    "labs/workqueue/tests.ts",
    "labs/world/http.test.ts",
  ];

  expect(listAuthorsFolders(files)).toEqual(["content/state/quotas/", "labs/quotas/"]);
  expect(listUnitTests(files)).toEqual([
    "labs/workqueue/figure.test.ts",
    "labs/world/http.test.ts",
  ]);
});
