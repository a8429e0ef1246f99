import type { VolumeAttachment } from "@reconcile/api";
import { age, at, name } from "../../printers/columns";
import { defineKind } from "../kind";

export const volumeAttachments = defineKind<VolumeAttachment>({
  group: "storage.k8s.io",
  kind: "VolumeAttachment",
  resource: "volumeattachments",
  namespaced: false,
  subresources: ["status"],

  columns: [
    name,
    at("Attacher", ".spec.attacher"),
    at("PV", ".spec.source.persistentVolumeName"),
    at("Node", ".spec.nodeName"),
    at("Attached", ".status.attached", "false"),
    age,
  ],
});
