import { expect, it } from "vitest";
import type { AddressRange } from "@reconcile/api";
import { MemoryFolder } from "@/labs/world/network/folder";
import { HostLocal } from "./solution/host_local";

const v4 = { subnet: "10.7.0.0/24", rangeStart: "10.7.0.1", rangeEnd: "10.7.0.20" };
const v6 = { subnet: "fd07::/64" };

function node(...ranges: AddressRange[]) {
  const folder = new MemoryFolder();
  const ipam = { type: "host-local", ranges: ranges.map((range) => [range]) };
  return {
    add: async (containerID: string, more: object = {}) => {
      const config = { type: "bridge", ipam, ...more };
      const { ips = [] } = await new HostLocal(folder).add({ containerID, ifName: "eth0" }, config);
      return ips.map(({ address }) => address);
    },
    reserved: () => [...folder.files.keys()].filter((name) => !name.startsWith("last_")),
  };
}
const requesting = (...ips: string[]) => ({ runtimeConfig: { ips } });

it("allocates a requested address from the set that contains it, and continues after it", async () => {
  const { add } = node(v4, v6);
  expect(await add("a", requesting("FD07:0::9/80"))).toEqual(["10.7.0.2/24", "fd07::9/64"]);
  const args = { cni: { ips: ["10.7.0.20"] } };
  expect(await add("b", { args })).toEqual(["10.7.0.20/24", "fd07::a/64"]);
  expect(await add("c")).toEqual(["10.7.0.3/24", "fd07::b/64"]);
});

it.each([
  ["10.7.0.1", "is subnet's gateway"],
  ["10.7.0.9", "10.7.0.9 is not available in range set 10.7.0.1-10.7.0.20"],
  ["10.7.0.21", "failed to allocate all requested IPs: 10.7.0.21"],
])("refuses a request for %s, and keeps nothing for that container", async (ip, message) => {
  const { add, reserved } = node(v6, v4);
  await add("a", requesting("10.7.0.9"));
  await expect(add("b", requesting(ip))).rejects.toThrow(message);
  expect(reserved()).toEqual(["fd07::2", "10.7.0.9"]);
});

it("leaves a container its address when it requests that address again", async () => {
  const { add, reserved } = node(v4);
  await add("a", requesting("10.7.0.9"));
  await expect(add("a", requesting("10.7.0.9"))).rejects.toThrow("is not available");
  expect(reserved()).toEqual(["10.7.0.9"]);
});

it("stops at the end of a range and skips the gateway, however they are spelled", async () => {
  const { add } = node({
    ...v6,
    rangeStart: "fd07::0a",
    gateway: "FD07::B",
    rangeEnd: "fd07:0::c",
  });
  expect([await add("a"), await add("b")]).toEqual([["fd07::a/64"], ["fd07::c/64"]]);
  await expect(add("c")).rejects.toThrow("no IP addresses available");
});
