import type { Json } from "@/lib/sim";
import { fieldsOf, type Fields } from "@/lib/ui/trace-viewer/read-json";

export interface ShownPod {
  readonly name: string;
  /** Addresses with their subnets. */
  readonly addresses: readonly string[];
  /** Whether its cable ends in a bridge. */
  readonly plugged: boolean;
}

export interface ShownNode {
  readonly name: string;
  /** The address of its network card. */
  readonly ip: string;
  readonly bridges: readonly { readonly name: string; readonly addresses: readonly string[] }[];
  readonly pods: readonly ShownPod[];
  /** Ways to other machines. */
  readonly routes: readonly { readonly dst: string; readonly gw: string }[];
  /** Addresses that are taken, and by whom. */
  readonly reserved: readonly { readonly ip: string; readonly owner: string }[];
}

export interface ShownWay {
  /** `n1`, or `n1/web` for a pod on it. */
  readonly places: readonly string[];
  readonly lost?: string;
  readonly at: string;
}

export interface ShownPacket {
  readonly ok: boolean;
  readonly request: ShownWay;
  readonly reply?: ShownWay;
}

/** A node's network from its state in a trace; undefined if the state is something else. */
export function nodeOf(name: string, state: Json | undefined): ShownNode | undefined {
  const { containers, files } = fieldsOf(state);
  if (!Array.isArray(containers)) return undefined;
  const links = listOf(state, "links");
  const addressesOf = (link: Fields | undefined) => (link?.addresses ?? []) as readonly string[];
  // The first end of a cable is on the node: without it nothing says whether it is plugged in.
  const plugged = new Set(
    links.filter(({ master }) => master !== undefined).map(({ peer }) => peer),
  );
  return {
    name,
    ip: addressesOf(links.find(({ kind }) => kind === "device"))[0]?.split("/")[0] ?? "",
    bridges: links
      .filter(({ kind }) => kind === "bridge")
      .map((link) => ({ name: String(link.name), addresses: addressesOf(link) })),
    pods: containers.map((each: Json) => {
      const netns = String(fieldsOf(each).netns);
      return {
        name: shortOf(netns),
        addresses: listOf(each, "links").flatMap(addressesOf),
        plugged: plugged.has(netns),
      };
    }),
    routes: listOf(state, "routes").flatMap(({ dst, gw }) =>
      gw === undefined ? [] : [{ dst: String(dst), gw: String(gw) }],
    ),
    reserved: Object.entries(fieldsOf(files))
      .filter(([file]) => !file.startsWith("last_reserved_ip"))
      .map(([ip, owner]) => ({ ip, owner: String(owner).split(/\s+/)[0] ?? "" })),
  };
}

/** The packet that was sent last, from its state in a trace. */
export function packetOf(state: Json | undefined): ShownPacket | undefined {
  const { ok, request, reply } = fieldsOf(state);
  const way = wayOf(request);
  if (way === undefined) return undefined;
  const back = wayOf(reply);
  return { ok: ok === true, request: way, ...(back && { reply: back }) };
}

function wayOf(way: Json | undefined): ShownWay | undefined {
  const { hops, lost, at } = fieldsOf(way);
  if (!Array.isArray(hops)) return undefined;
  const places = hops.map((hop: Json) => {
    const { node, netns } = fieldsOf(hop);
    return netns === undefined ? String(node) : `${String(node)}/${shortOf(String(netns))}`;
  });
  return { places, at: String(at), ...(lost === undefined ? {} : { lost: String(lost) }) };
}

/** `/run/netns/web` is the pod web. */
function shortOf(netns: string): string {
  return netns.split("/").at(-1) ?? netns;
}

function listOf(state: Json | undefined, field: string): readonly Fields[] {
  const list = fieldsOf(state)[field];
  return Array.isArray(list) ? list.map((each: Json) => fieldsOf(each)) : [];
}
