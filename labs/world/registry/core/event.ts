import type { Event } from "@reconcile/api";
import { at, computed, name, since, wide } from "../../printers/columns";
import { defineKind } from "../kind";

export const events = defineKind<Event>({
  kind: "Event",
  resource: "events",
  shortNames: ["ev"],
  selectableFields: {
    "involvedObject.kind": (event) => event.involvedObject?.kind,
    "involvedObject.namespace": (event) => event.involvedObject?.namespace,
    "involvedObject.name": (event) => event.involvedObject?.name,
    "involvedObject.uid": (event) => event.involvedObject?.uid,
    "involvedObject.apiVersion": (event) => event.involvedObject?.apiVersion,
    reason: (event) => event.reason,
    type: (event) => event.type,
  },
  columns: [
    since("Last Seen", ".lastTimestamp"),
    at("Type", ".type"),
    at("Reason", ".reason"),
    computed<Event>(
      "Object",
      ({ involvedObject }) => `${involvedObject.kind?.toLowerCase()}/${involvedObject.name}`,
    ),
    ...wide(at("Source", ".source.component")),
    at("Message", ".message"),
    ...wide(since("First Seen", ".firstTimestamp"), at("Count", ".count"), name),
  ],
});
