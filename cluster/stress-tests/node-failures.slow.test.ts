import { describe, expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { failNodes } from "./node-failures";

// A quarter of the size, to be quick; `npm run bench -- cluster` has 200 pods on 20 nodes, and 100 seeds.

describe("a cluster whose components crash, and whose machines are lost", () => {
  it("comes to run its pods with their Services and volumes, and leaves nothing behind", async () => {
    const { problems } = await failNodes({ seed: 1, drain, nodes: 5 });
    expect(problems).toEqual([]);
  });
});
