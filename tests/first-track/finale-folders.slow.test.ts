import { expect, it } from "vitest";
import { centralLabs } from "./track";
import { onSqlite } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import { listFolders } from "@/app/[locale]/labs/cluster/finale/folders";
import { GET } from "@/app/[locale]/labs/cluster/finale/folders.json/route";

const databases = onSqlite();

it("gives a guest each lab's starter and the track's stages, and no solution or hidden test", async () => {
  const { body } = await callRoute(await databases.fresh(), GET, { params: { locale: "en" } });
  for (const { id, manifest, sources, stages } of centralLabs) {
    const folder = body[id] as Record<string, string>;
    const code = Object.entries(folder).filter(([path]) => /^\w+\.ts$/.test(path));
    expect(Object.fromEntries(code)).toEqual(sources.starter);
    const [goal = { stages: manifest.groups.map((stage) => stage.id) }] = JSON.parse(
      folder[".reconcile/goals.json"]!,
    );
    expect(goal.stages).toEqual(stages);
    const everything = Object.values(folder).join();
    const hidden = manifest.tests.filter((test) => test.hidden);
    expect(hidden.filter((test) => everything.includes(test.id))).toEqual([]);
  }
});

it("asks only for the stages that a finale needs, in a lab that its track leaves out", async () => {
  const { informer } = await listFolders(null, "operator", "en");
  const { stages } = centralLabs.find(({ id }) => id === "informer")!;
  expect(JSON.parse(informer![".reconcile/goals.json"]!)).toEqual([{ kind: "track", stages }]);
});
