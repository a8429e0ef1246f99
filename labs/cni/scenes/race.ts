import { scene } from "@/lib/contract/scene";
import { MemoryFolder } from "@/labs/world/network/folder";
import { argsOf, configOf } from "../figure";
import { HostLocal } from "../solution/host_local";
import { lastPart, reservationsIn } from "./shared/reservations";

/** A folder in which `create` takes two steps, so another plugin can act in between. */
class CheckThenWrite extends MemoryFolder {
  override async create(name: string, text: string): Promise<boolean> {
    if ((await this.read(name)) !== undefined) return false;
    await this.write(name, text);
    return true;
  }
}

const pods = ["web", "shop"] as const;

export default scene({
  layout: ["web files shop"],
  phone: ["web shop", "files files"],
  places: {
    web: { kind: "process", label: "ADD web" },
    files: { kind: "store", label: { en: "Address files", zh: "地址文件" } },
    shop: { kind: "process", label: "ADD shop" },
  },
  links: ["web - files", "shop - files"],
  controls: {
    reserve: {
      label: { en: "Reserve an address", zh: "占用地址的方式" },
      options: [
        { value: "check", label: { en: "check, then write", zh: "先检查再写入" } },
        { value: "atomic", label: { en: "create atomically", zh: "原子创建" } },
      ],
    },
  },
  async run({ show }, { reserve }) {
    const folder = reserve === "check" ? new CheckThenWrite() : new MemoryFolder();
    const [web = "", shop = ""] = await Promise.all(
      pods.map(async (pod) => {
        const { ips = [] } = await new HostLocal(folder).add(argsOf(pod), configOf("n1"));
        return lastPart(ips[0]?.address ?? "");
      }),
    );
    const files = reservationsIn(folder).map(({ address, owner }) => ({
      label: `${address} ${owner}`,
      from: owner,
    }));
    const fromBoth = (label: string) => ({
      send: pods.map((from) => ({ from, to: "files", label })),
    });

    show({
      en: "Two pods start at the same moment, so two copies of the plugin run.",
      zh: "两个 Pod 同时启动，于是有两个插件进程在运行。",
    });

    if (web === shop) {
      const free = { note: { en: `${web} is free`, zh: `${web} 空闲` } };
      show(
        {
          en: `Both check ${web}, and both find no file.`,
          zh: `两边都检查 ${web}，都没有找到文件。`,
        },
        { web: free, shop: free },
        fromBoth(`${web}?`),
      );
      show(
        {
          en: "Both write the file, and the second overwrites the first.",
          zh: "两边都写入文件，后写的覆盖了先写的。",
        },
        { files },
        fromBoth(`write ${web}`),
      );
    } else {
      show(
        {
          en: `Both try to create the file for ${web}. The file system lets only one succeed.`,
          zh: `两边都去创建 ${web} 的文件，文件系统只让一边成功。`,
        },
        {
          files: files.slice(0, 1),
          shop: { note: { en: "file exists", zh: "文件已存在" }, tone: "warn" },
        },
        fromBoth(`create ${web}`),
      );
      show(
        { en: "The other one tries the next address.", zh: "另一边接着试下一个地址。" },
        { files, shop: [] },
        { send: [{ from: "shop", to: "files", label: `create ${shop}` }] },
      );
    }

    const result = (label: string) =>
      ({ items: [{ label, from: "files" }], tone: web === shop ? "fail" : "ok" }) as const;
    show(
      web === shop
        ? {
            en: "Two pods have the same address, and neither plugin saw an error.",
            zh: "两个 Pod 拿到了同一个地址，而两个插件都没有报错。",
          }
        : { en: "Each pod has an address of its own.", zh: "两个 Pod 各有各的地址。" },
      { web: result(web), shop: result(shop) },
    );
    return { web, shop };
  },
});
