import type { HttpRequest } from "@reconcile/api";
import { expect, it } from "vitest";
import { execEvents, execMediaType } from "@/cluster/basics/protocols/exec-protocol";
import { variantOf } from "@/lib/contract/mission-variant";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { playable } from "@/scripts/shared/missions/testing";
import { ClientClock } from "./client-clock";
import { Player } from "./player";
import { sendFromRealClient } from "./real-client";

// On this seed, the Service "billing" selects team=platform, and its pods have team=olive.
const variant = variantOf((await playable("connection-refused")).mission, 3);
const api = "/api/v1/namespaces/default";
const wallTime = "2030-05-05T05:05:05Z";

const write = (method: string, url: string, body: object): HttpRequest => ({
  method,
  url,
  headers: { "content-type": `application/${method === "PATCH" ? "merge-patch+" : ""}json` },
  body: JSON.stringify(body),
});
const repair = write("PATCH", `${api}/services/billing`, { spec: { selector: { team: "olive" } } });
const cordon = (unschedulable: boolean) =>
  write("PATCH", "/api/v1/nodes/n1", { spec: { unschedulable } });

async function start() {
  const player = await Player.start({ kit: readClusterBundle(), drain }, variant);
  const { sim } = player.session.live;
  const pass = (ms: number) => sim.run({ until: sim.now + ms });
  const clock = new ClientClock(
    () => sim.now,
    () => Date.parse(wallTime),
  );
  const begin = (request: HttpRequest) => sendFromRealClient(player.session, request, clock);
  async function send(request: HttpRequest) {
    const response = begin(request);
    await pass(200);
    return response;
  }
  return { player, pass, begin, send };
}

it("counts a client's writes and its changes in a container, and blames it for their harm", async () => {
  const { player, pass, send } = await start();
  const [pod] = player.attempt.objects.pods("app=billing");
  const exec = `${api}/pods/${pod!.metadata!.name}/exec`;
  for (const command of ["ls", "touch"]) {
    const url = `${exec}?stdout=true&command=${command}&command=/tmp/note`;
    const { body } = await send({ method: "POST", url, headers: { accept: execMediaType } });
    void (async () => {
      for await (const _ of execEvents(body));
    })();
    await pass(1_000);
  }
  await send(
    write("DELETE", `${api}/services/billing`, { dryRun: ["All"], kind: "DeleteOptions" }),
  );
  await send(write("PATCH", `${api}/services/missing`, {}));
  await send(cordon(true));
  await send(repair);
  await player.wait(15_000);
  expect(player.attempt.grade.review?.state).toBe("objected");

  await send(cordon(false));
  await player.wait(15_000);
  const node = "PATCH /api/v1/nodes/n1";
  expect(player.attempt.grade.summary).toMatchObject({
    changes: [`POST ${exec}`, node, `PATCH ${repair.url}`, node],
    risky: [{ line: node }],
  });
});

it("keeps a client's writes and the review apart", async () => {
  const { player, pass, begin, send } = await start();
  const note = (text: string) =>
    write("PATCH", repair.url, { metadata: { annotations: { text } } });
  await send(repair);
  for (let i = 0; i < 10; i++) await send(note(`${i}`)).then(() => pass(1_000));
  expect(player.attempt.grade.review?.state).toBe("waiting");

  await pass(3_000);
  expect(player.attempt.grade.review?.state).toBe("running");
  const verdictAtResponse = begin(note("late")).then(() => player.attempt.grade.verdict);
  await player.wait(60_000);
  await pass(1_000);
  expect(await verdictAtResponse).toBe("passed");
});

it("gives an Event's times on the client's clock", async () => {
  const { pass, send } = await start();
  const event = {
    metadata: { name: "note" },
    involvedObject: { kind: "Pod", namespace: "default", name: "web" },
    message: `"lastTimestamp":"${wallTime}"`,
    lastTimestamp: wallTime,
  };
  await send(write("POST", `${api}/events`, event));
  await pass(59_800);
  const { body } = await send({ method: "GET", url: `${api}/events/note`, headers: {} });
  const { lastTimestamp, message } = JSON.parse(body as string);
  expect(Math.abs(Date.parse(wallTime) - Date.parse(lastTimestamp) - 60_000)).toBeLessThan(1_001);
  expect(message).toBe(event.message);
});

it("shows a new pod's age on the client's clock after a skip, also in a watch", async () => {
  const { player, send } = await start();
  await player.type("sleep 60; kubectl run late --image=web; sleep 5");
  const url = `${api}/pods?fieldSelector=metadata.name=late`;
  for (const query of ["", "&watch=1"]) {
    const { body } = await send({ method: "GET", url: url + query, headers: {} });
    const json = typeof body === "string" ? body : await body.read();
    expect(json).toContain("startedAt");
    for (const [time] of json!.matchAll(/\d{4}-\d\d-\d\dT[\d:]+Z/g)) {
      expect(Date.parse(time)).toBeLessThanOrEqual(Date.parse(wallTime));
      expect(Date.parse(time)).toBeGreaterThan(Date.parse(wallTime) - 10_000);
    }
  }
});
