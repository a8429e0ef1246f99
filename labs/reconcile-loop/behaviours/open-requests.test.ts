import { expect, it } from "vitest";
import { OpenRequests } from "./open-requests";

const unanswered = () => new Promise<never>(() => {});
const newRequests = () =>
  new OpenRequests((caller, request) => {
    throw new Error(`${caller} returned before ${request}`);
  });

it("reports a pass that returns while a request is open", async () => {
  const requests = newRequests();
  const pass = requests.during("onEvent", async () => requests.add("pods.list", unanswered()));
  await expect(pass).rejects.toThrow("onEvent returned before pods.list");
});

it("accepts the requests that Promise.all leaves open after an error", async () => {
  const requests = newRequests();
  const pass = requests.during("sync", async () => {
    const get = Promise.reject(new Error("not found"));
    const list = unanswered();
    requests.add("replicaSets.get", get);
    requests.add("pods.list", list);
    await Promise.all([get, list]).catch(() => {});
  });
  await expect(pass).resolves.toBeUndefined();
});
