import type { Etcd } from "@reconcile/api";
import { expect, it } from "vitest";
import { Stored } from "./stored";

it.each(["", undefined])("leaves out a deleted key that a faulty store lists as %j", (value) => {
  const pod = { metadata: { name: "web" } };
  const kvs = [
    { key: "/registry/pods/default/deleted", value },
    { key: "/registry/pods/default/web", value: JSON.stringify(pod) },
  ];
  const stored = new Stored();
  stored.follow({ range: () => ({ kvs }) } as unknown as Etcd);
  expect(stored.list("pods")).toEqual([pod]);
  expect([...stored.dump().keys()]).toEqual(["pods/default/web"]);
});
