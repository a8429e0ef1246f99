import { expect, test } from "vitest";
import { readFigureNames, figuresFile } from "./figures";
import { memoryFiles } from "../files/files";

test("figures are found on one line and on several, and a lens alone is none", async () => {
  const source = `export const views = {
  "access-control": { figure: () => import("./rbac/view/figure.client") },
  informer: {
    figure: () => import("./informer/view/figure.client"),
    lens: () => import("./informer/view/lens"),
  },
  rbac: { lens: () => import("./rbac/view/lens") },
  resync: {
    lens: () => import("./informer/view/lens"),
    figure: () => import("./resync/view/figure.client"),
  },
};
`;
  expect([...(await readFigureNames(memoryFiles({ [figuresFile]: source })))]).toEqual([
    "access-control",
    "informer",
    "resync",
  ]);
});
