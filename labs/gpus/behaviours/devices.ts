import { checkReturnType, booleanType } from "@/labs/world/testing/return-type";
import type { Node } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import {
  evaluate,
  gpuClass,
  isGpu,
  isLarge,
  isOnIslandOne,
  newNode,
  newSlice,
  selectors,
} from "../play/fixtures";
import { devicesIn } from "../starter/objects";
import type { DeviceClass, ResourceSlice } from "../starter/resources";
import type { Builder, Context } from "./student";

const n1 = newNode("n1", { rack: "a" });
export const poolAt = (name: string, generation: number) => ({
  pool: { name, generation, resourceSliceCount: 1 },
});
export const inRack = (rack: string): Partial<ResourceSlice["spec"]> => ({
  nodeName: undefined,
  nodeSelector: {
    nodeSelectorTerms: [{ matchExpressions: [{ key: "rack", operator: "In", values: [rack] }] }],
  },
});

const found = (t: Context, node: Node, slices: ResourceSlice[]): string[] =>
  t.student.devices
    .devicesOn(frozen(node), frozen(slices))
    .map(({ slice, name }) => `${slice.spec.pool.name}/${name}`)
    .sort();

function selected(t: Context, slice: ResourceSlice, ofClass: DeviceClass, ...own: string[]) {
  const request = frozen({
    deviceClassName: "gpu",
    ...(own.length > 0 && { selectors: selectors(...own) }),
  });
  return devicesIn(slice)
    .filter((device) =>
      checkReturnType(
        t,
        "isSelected",
        booleanType,
        t.student.devices.isSelected(frozen(device), frozen(ofClass), request, evaluate),
      ),
    )
    .map(({ name }) => name);
}

export function devicesTests(lab: Builder): void {
  lab.test(
    "devices.local",
    { en: "A node has its own devices", zh: "节点只能用自己的设备" },
    (t) => {
      const slices = [
        newSlice("n1", "gpu-0, gpu-1"),
        newSlice("n10", "gpu-0, gpu-1"),
        newSlice("n1", ""),
        newSlice("n1", "gpu-2"),
      ];
      t.expect(found(t, n1, slices), {
        en: "Three slices belong to n1, one of them empty, and one belongs to n10. `devicesOn` should return the devices of n1.",
        zh: "三个 slice 属于 n1（其中一个是空的），还有一个属于 n10。`devicesOn` 应返回 n1 的设备。",
      }).toEqual(["n1/gpu-0", "n1/gpu-1", "n1/gpu-2"]);
    },
  );

  lab.test(
    "devices.network",
    { en: "Some devices serve several nodes", zh: "有些设备可供多个节点使用" },
    (t) => {
      const slices = [
        newSlice("everywhere", "link", { nodeName: undefined, allNodes: true }),
        newSlice("rack-a", "link", inRack("a")),
        newSlice("rack-b", "link", inRack("b")),
      ];
      t.expect(found(t, n1, slices), {
        en: "n1 is in rack a. One slice has `allNodes`, and the node selectors of two others ask for rack a and rack b. n1 should reach the first two.",
        zh: "n1 在机架 a。一个 slice 设置了 `allNodes`，另两个的节点选择器分别要求机架 a 和机架 b。n1 应能使用前两个。",
      }).toEqual(["everywhere/link", "rack-a/link"]);
    },
  );

  lab.test(
    "devices.generation",
    { en: "Only a pool's newest generation counts", zh: "只认资源池最新的一代" },
    (t) => {
      const slices = [
        newSlice("n1", "old-0", poolAt("n1", 9)),
        newSlice("n1", "gpu-0", poolAt("n1", 10)),
        newSlice("n1", "old-1", poolAt("n1", 8)),
        newSlice("n1", "gpu-1", poolAt("n1", 10)),
        newSlice("n1", "old-2", poolAt("n1", 9)),
      ];
      t.expect(found(t, n1, slices), {
        en: "The pool has slices of the generations 9, 10, 8, 10 and 9. Only the two of generation 10 should count.",
        zh: "资源池里各个 slice 的 generation 依次是 9、10、8、10、9。只有 generation 为 10 的两个算数。",
      }).toEqual(["n1/gpu-0", "n1/gpu-1"]);
      t.expect(found(t, n1, [...slices, newSlice("n1", "", poolAt("n1", 11))]), {
        en: "Then the driver publishes generation 11 without any devices. None should be left.",
        zh: "随后驱动发布了不含任何设备的第 11 代。此时不应再有设备。",
      }).toEqual([]);
    },
  );

  lab.test(
    "devices.pools",
    { en: "Each pool has its own generation", zh: "每个资源池各有自己的 generation" },
    (t) => {
      const slices = [
        newSlice("n1", "gpu-0", poolAt("n1", 0)),
        newSlice("n1", "gpu-1", poolAt("spare", 4)),
        newSlice("n1", "nic-0", { ...poolAt("n1", 7), driver: "nic.example.com" }),
      ];
      t.expect(found(t, n1, slices), {
        en: "The GPU driver has the pools n1 and spare, and a network driver also has a pool named n1. Their generations differ, but all three should count.",
        zh: "GPU 驱动有 n1 和 spare 两个资源池，网卡驱动也有一个叫 n1 的资源池。三者的 generation 不同，但都应算数。",
      }).toEqual(["n1/gpu-0", "n1/nic-0", "spare/gpu-1"]);
    },
  );

  lab.test(
    "devices.selectors",
    { en: "Every selector must be true", zh: "每个选择器都必须为真" },
    (t) => {
      const slice = newSlice("n1", "gpu-0 large 0, gpu-1 large 1, gpu-2 small 1");
      const largeClass = { spec: { selectors: selectors(isGpu, isLarge) } };
      t.expect(selected(t, slice, gpuClass, isLarge, isOnIslandOne), {
        en: "The request's two selectors ask for a large GPU on island 1. Only gpu-1 is both.",
        zh: "请求的两个选择器要求型号为 large 且位于 island 1。只有 gpu-1 同时满足。",
      }).toEqual(["gpu-1"]);
      t.expect(selected(t, slice, largeClass), {
        en: "The class selects large GPUs, and the request has no selectors.",
        zh: "DeviceClass 只选 large 型号的 GPU，请求本身没有选择器。",
      }).toEqual(["gpu-0", "gpu-1"]);
      t.expect(selected(t, slice, { spec: {} }), {
        en: "Without any selectors, every device should pass.",
        zh: "没有任何选择器时，所有设备都应通过。",
      }).toEqual(["gpu-0", "gpu-1", "gpu-2"]);
    },
  );

  lab.test(
    "devices.errors",
    { en: "The class guards the request's selectors", zh: "先过 DeviceClass，再过请求的选择器" },
    (t) => {
      const outcome = (slice: ResourceSlice, ...own: string[]) => {
        try {
          return selected(t, slice, gpuClass, ...own).length > 0 ? "selected" : "not selected";
        } catch {
          return "throws";
        }
      };
      t.expect(outcome(newSlice("n1", "nic-0", { driver: "nic.example.com" }), isLarge), {
        en: "The device is a network card, which the class rejects. The request's selector would throw for it, so it must not be evaluated.",
        zh: "这个设备是网卡，DeviceClass 不会选它。请求的选择器对它求值会抛出异常，所以不能求值。",
      }).toBe("not selected");
      t.expect(outcome(newSlice("n1", "gpu-0 small"), isLarge, isOnIslandOne), {
        en: "The request's first selector is false for this GPU. The second would throw, so it must not be evaluated.",
        zh: "请求的第一个选择器对这块 GPU 为假。第二个会抛出异常，所以不能再求值。",
      }).toBe("not selected");
      t.expect(outcome(newSlice("n1", "gpu-0"), isLarge), {
        en: "This GPU has no attribute `model`, so the selector throws. `isSelected` should let the error through.",
        zh: "这块 GPU 没有 `model` 属性，选择器因此抛出异常。`isSelected` 不应吞掉它。",
      }).toBe("throws");
    },
  );
}
