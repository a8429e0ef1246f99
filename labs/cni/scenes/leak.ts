import { CNIError } from "@reconcile/api";
import { scene, type Item } from "@/lib/contract/scene";
import { MemoryFolder } from "@/labs/world/network/folder";
import { argsOf, configOf } from "../figure";
import { HostLocal } from "../solution/host_local";
import { reservationsIn } from "./shared/reservations";

/** This range has five addresses for pods. */
const config = configOf("n1", "10.244.1.0/29");

export default scene({
  layout: ["pods files files"],
  phone: ["pods", "files"],
  places: {
    pods: { kind: "node", label: { en: "Sandboxes", zh: "沙箱" } },
    files: { kind: "store", label: { en: "Address files", zh: "地址文件" } },
  },
  links: ["pods > files"],
  controls: {
    gc: {
      label: { en: "After a restart", zh: "重启之后" },
      options: [
        { value: false, label: { en: "no cleanup", zh: "不清理" } },
        { value: true, label: { en: "call GC", zh: "调用 GC" } },
      ],
    },
  },
  async run({ show }, { gc }) {
    const folder = new MemoryFolder();
    const plugin = new HostLocal(folder);
    let running: string[] = [];
    const failed: string[] = [];

    const places = () => {
      const files = reservationsIn(folder).map(({ address, owner }): Item => ({
        label: `${address} ${owner}`,
        from: "pods",
        tone: running.includes(owner) ? undefined : "warn",
      }));
      return {
        pods: [...running, ...failed.map((label): Item => ({ label, tone: "fail" }))],
        files: { items: files, note: `${files.length} / 5` },
      };
    };

    const call = (label: string) => ({ send: [{ from: "pods", to: "files", label }] });

    for (const boot of [1, 2, 3]) {
      for (const sandbox of [`web-${boot}`, `db-${boot}`]) {
        try {
          await plugin.add(argsOf(sandbox), config);
          running.push(sandbox);
        } catch (error) {
          if (!(error instanceof CNIError)) throw error;
          failed.push(sandbox);
        }
      }

      const reserved = reservationsIn(folder).length;
      show(
        failed.length > 0
          ? {
              en: "The range is exhausted, although only one pod is running.",
              zh: "明明只有一个 Pod 在运行，地址却用完了。",
            }
          : boot === 1
            ? {
                en: "Two pods start on a node whose range has five addresses.",
                zh: "节点的地址段里有五个地址，两个 Pod 启动了。",
              }
            : {
                en: `The pods get new sandboxes and new addresses. ${reserved} of the 5 addresses are reserved.`,
                zh: `两个 Pod 有了新的沙箱和新的地址，5 个地址里占用了 ${reserved} 个。`,
              },
        places(),
        call("ADD ×2"),
      );
      if (boot === 3) break;

      running = [];
      show(
        boot === 1
          ? {
              en: "The power fails. The sandboxes are gone, but nobody calls `DEL`, so the files stay.",
              zh: "节点断电。沙箱没了，却没有人调用 `DEL`，文件还留着。",
            }
          : { en: "The power fails again.", zh: "节点又断电了。" },
        places(),
      );
      if (!gc) continue;
      await plugin.gc({ ...config, "cni.dev/valid-attachments": [] });
      show(
        {
          en: "`GC` lists the sandboxes that still exist: none. The plugin frees all other addresses.",
          zh: "`GC` 传入现存沙箱的列表，这次是空的。不在列表里的地址都被释放。",
        },
        places(),
        call("GC"),
      );
    }
    return { running: running.length, reserved: reservationsIn(folder).length };
  },
});
