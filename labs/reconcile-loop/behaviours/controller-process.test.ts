import { expect, it } from "vitest";
import { podOf, worldOf } from "@/labs/world/testing/world-of";
import * as reference from "../solution/controller";
import { ControllerProcess } from "./controller-process";

it("stops a runaway controller once its waiting events exceed the limit on passes", async () => {
  const { sim, world } = worldOf();
  const pod = { ...podOf(""), metadata: { generateName: "web-" } };
  const { component } = sim.spawn(
    "controller",
    (capabilities) =>
      new ControllerProcess(capabilities, {
        controller: {
          ...reference,
          onEvent: async ({ pods }) => {
            for (let i = 0; i < 10; i++) await pods.create(pod);
          },
        },
        guard: (client) => client,
        writes: () => [],
        watches: true,
        onDelete: () => {},
        onEarlyReturn: () => expect.unreachable(),
        onEndless: () => {
          throw new Error("never settles");
        },
      }),
  );
  await sim.advance(100);
  await world.client.pods().create(pod);
  await expect(sim.advance(10_000)).rejects.toThrow("never settles");
  // After 15 passes, 151 events have arrived.
  expect(component?.passes).toHaveLength(15);
});
