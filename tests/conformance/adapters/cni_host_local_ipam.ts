import type { CNIPluginConfig } from "@/labs/api";
import { HostLocal } from "@/labs/cni/solution/host_local";
import { MemoryFolder } from "@/labs/world/network/folder";
import { Fields } from "../fields";
import type { Adapter } from "../types";

/** host-local's allocator: what it gives out after others have taken some, and in which order. */
export const cniHostLocalIpam: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  const folder = new MemoryFolder();
  const plugin = new HostLocal(folder);
  const config: CNIPluginConfig = {
    type: "host-local",
    ipam: {
      type: "host-local",
      ranges: [fields.strings("subnets").map((subnet) => ({ subnet }))],
    },
  };
  const get = (step: Fields, id: string): Promise<void> => {
    const ips = step.isNil("requestedIP") ? [] : [step.string("requestedIP")];
    return checkAddress(step, async () => {
      const result = await plugin.add(argsOf(id), { ...config, runtimeConfig: { ips } });
      return result.ips?.[0]?.address;
    });
  };
  switch (fields.string("op")) {
    case "get": {
      for (const [ip, id] of Object.entries(fields.json<Record<string, string>>("reserved")))
        folder.files.set(ip, `${id}\r\neth0`);
      const last = fields.string("lastReservedIP");
      if (last !== "") folder.files.set("last_reserved_ip.0", last);
      await get(fields, "ID");
      break;
    }
    case "sequence":
      for (const step of fields.list("steps")) {
        if (step.has("release")) await plugin.del(argsOf(step.string("release")));
        else await get(step, step.string("get"));
        step.finish();
      }
      break;
    default:
      fields.unknown("op");
  }
  fields.finish();
};

/** Expects an address, with or without its prefix length, or the start of an error's message. */
async function checkAddress(step: Fields, add: () => Promise<string | undefined>): Promise<void> {
  if (step.isNil("errorPrefix")) {
    const address = await add();
    const expected = step.string("expect");
    step.equal(expected.includes("/") ? address : address?.split("/")[0], expected, "the address");
    return;
  }
  const prefix = step.string("errorPrefix");
  const outcome = await add().then(
    (address) => ({ address }),
    ({ message }: Error) => ({ error: message.slice(0, prefix.length) }),
  );
  step.equal(outcome, { error: prefix }, "the outcome");
}

function argsOf(containerID: string) {
  return { containerID, ifName: "eth0" };
}
