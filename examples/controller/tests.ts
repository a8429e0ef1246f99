import assert from "node:assert/strict";
import type { ConfigMap } from "@reconcile/api";
import type { TestCluster, Tests } from "./environment";
import { configMapResource, pageResource, type Page } from "./page";

const merge = "application/merge-patch+json";
const pages = (cluster: TestCluster) => cluster.resource<Page>(pageResource);
const configMaps = (cluster: TestCluster) => cluster.resource<ConfigMap>(configMapResource);
const newPage = (name: string, title: string): Page => ({
  apiVersion: "example.com/v1",
  kind: "Page",
  metadata: { name },
  spec: { title, text: "Text" },
});

/** Waits for the controller, and checks that exactly these pages are published. */
async function expectPages(cluster: TestCluster, titles: Record<string, string>): Promise<void> {
  await cluster.settle();
  const { items } = await configMaps(cluster).list({});
  const found = Object.fromEntries(items.map((item) => [item.metadata?.name, item.data ?? {}]));
  const expected: Record<string, object> = { "table-of-contents": titles };
  for (const [name, title] of Object.entries(titles))
    expected[`${name}-page`] = { "page.md": `# ${title}\n\nText` };
  assert.deepEqual({ "table-of-contents": {}, ...found }, expected);

  for (const { metadata, status } of (await pages(cluster).list({})).items) {
    assert.ok(!metadata?.deletionTimestamp, `${metadata?.name} is stuck in deletion`);
    assert.ok(status?.ready, `${metadata?.name} is not ready`);
    assert.equal(status.observedGeneration, metadata?.generation, "The status is outdated");
  }
}

/** Each test runs once without faults, and then with other faults for each seed. */
export const tests: Tests = {
  async "publishes pages"(cluster) {
    await pages(cluster).create(newPage("home", "Home"));
    await pages(cluster).create(newPage("about", "About"));
    await expectPages(cluster, { home: "Home", about: "About" });
  },

  async "follows edits that arrive while it works"(cluster) {
    await pages(cluster).create(newPage("home", "First"));
    for (const title of ["Second", "Third"]) {
      await cluster.waitUpTo(200);
      await pages(cluster).patch("home", merge, { spec: { title } });
    }
    await expectPages(cluster, { home: "Third" });
  },

  async "repairs ConfigMaps that somebody changed or deleted"(cluster) {
    await pages(cluster).create(newPage("home", "Home"));
    await cluster.settle();
    for (const name of ["home-page", "table-of-contents"]) {
      const key = name === "home-page" ? "page.md" : "home";
      await configMaps(cluster).patch(name, merge, { data: { [key]: "Defaced" } });
      await expectPages(cluster, { home: "Home" });
      await configMaps(cluster).delete(name);
      await expectPages(cluster, { home: "Home" });
    }
  },

  async "does not touch a ConfigMap that it does not own"(cluster) {
    await configMaps(cluster).create({ metadata: { name: "home-page" }, data: { mine: "yes" } });
    await pages(cluster).create(newPage("home", "Home"));
    await cluster.settle();
    assert.deepEqual((await configMaps(cluster).get("home-page")).data, { mine: "yes" });
    assert.equal((await pages(cluster).get("home")).status?.ready, false);
    await configMaps(cluster).delete("home-page");
    await expectPages(cluster, { home: "Home" });
  },

  async "cleans up after a page that is deleted at any moment"(cluster) {
    await cluster.settle();
    for (const name of ["one", "two", "three"]) {
      await pages(cluster).create(newPage(name, "Short-lived"));
      await cluster.waitUpTo(100);
      await pages(cluster).delete(name);
      await expectPages(cluster, {});
    }
  },

  async "cleans up after a page that is deleted while it is stopped"(cluster) {
    await pages(cluster).create(newPage("home", "Home"));
    await pages(cluster).create(newPage("about", "About"));
    await cluster.settle();
    await cluster.whileStopped(() => pages(cluster).delete("about"));
    await expectPages(cluster, { home: "Home" });
  },

  async "keeps other controllers' finalizers"(cluster) {
    const finalizers = ["example.com/backup"];
    await pages(cluster).create({
      ...newPage("home", "Home"),
      metadata: { name: "home", finalizers },
    });
    await cluster.settle();
    await pages(cluster).delete("home");
    await cluster.settle();
    assert.deepEqual((await pages(cluster).get("home")).metadata?.finalizers, finalizers);
  },
};
