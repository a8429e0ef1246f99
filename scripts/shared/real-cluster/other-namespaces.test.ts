import { expect, it } from "vitest";
import { crd, pageResource } from "@/examples/controller/page";
import { ApiClient } from "@/labs/world/apiserver/client";
import { Simulation } from "@/lib/sim";
import { startTestServer } from "../controller/api-server";
import { Api } from "./api";
import { OtherNamespaces } from "./other-namespaces";

it("warns once about each object that is outside the controller's namespace", async () => {
  const sim = new Simulation({ seed: 1 });
  const { forTest } = startTestServer(sim, { crd, rules: [], explainMissing: String });
  const page = { metadata: { name: "home" }, spec: { title: "Home", text: "" } };
  for (const namespace of ["default", "reconcile-run"])
    await new ApiClient(forTest).resource(pageResource, namespace).create(page);

  const others = new OtherNamespaces(new Api(forTest), "reconcile-run");
  expect((await others.listWarnings(crd)).map(({ en }) => en)).toEqual([
    expect.stringMatching(/Page default\/home.*-n reconcile-run/),
  ]);
  expect(await others.listWarnings(crd)).toEqual([]);
});
