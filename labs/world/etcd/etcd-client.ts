import type { Capabilities, Json } from "@reconcile/api";
import { HttpClient } from "../http/client";
import { RemoteEtcd } from "./etcd-connection";

/** How long the API server waits for etcd, and how soon it notices that a watch is dead, in ms. */
export const etcdTimeouts = { timeout: 2_000, readIdleTimeout: 2_000, pingTimeout: 1_000 };

/** A process's client of etcd. */
export interface EtcdClient extends Pick<RemoteEtcd, "range" | "txn" | "compact" | "watch"> {
  /** Takes a message of the network. Returns false if it isn't for this client. */
  onMessage(from: string, message: Json): boolean;
}

/** A client of an etcd with one member. */
export function connectToEtcd(capabilities: Capabilities, member: string): EtcdClient {
  const http = new HttpClient(capabilities, member, etcdTimeouts);
  return Object.assign(new RemoteEtcd(http.roundTrip), { onMessage: http.onMessage.bind(http) });
}
