import { describe, expect, it } from "vitest";
import { Simulation } from "@/lib/sim";
import { OperatorPlay } from "./play";
import * as solution from "./solution";

const settled = () => new Promise<void>((resolve) => void setImmediate(resolve));

describe("the reference operator, beyond what the lab grades", () => {
  it("restores the majority before it removes a member that lost its disk", async () => {
    const sim = new Simulation({ seed: 7, drain: settled, network: { delay: 2 } });
    const play = new OperatorPlay(sim, () => solution);
    sim.at(0, () => void play.adopt(3));
    sim.at(1_000, () => void Promise.all([play.loseDisk("db-0"), play.losePod("db-2")]));
    await sim.run({ until: 6_000 });
    expect(play.etcd.members).toEqual(["db-0", "db-1", "db-2"]);
    expect(play.etcd.read()).toBe("the data");
    expect(play.writes.filter((write) => write.startsWith("memberRemove"))).toEqual([
      "memberRemove m1",
    ]);
  });
});
