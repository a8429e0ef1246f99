/**
 * Fills a lesson's picture with the state of a running cluster. "cluster" is the picture of the
 * lesson on `kubectl apply`, and "raft" is the triangle of servers from the lesson on elections.
 */
import type { Frame, ScriptItem, ScriptMessage, ScriptState } from "@/lib/contract/scene-script";
import type { WrittenText } from "@/lib/contract/text";
import type { PodGroup, ShownMember, Snapshot } from "@/cluster/live/snapshot";

export type PictureName = "cluster" | "raft";
export type Drawing = Omit<Frame<WrittenText>, "say">;
type State = ScriptState<WrittenText>;
type Item = ScriptItem<WrittenText>;
export type Mark = Pick<State, "note" | "tone">;

/** The highlights and arrows that illustrate a decision. The page skips any for a place that the picture lacks. */
export interface Marks {
  readonly places?: Readonly<Record<string, Mark>>;
  readonly send?: readonly ScriptMessage<WrittenText>[];
}

const mostPods = 4;
const podTones = { ready: "ok", failing: "fail", ending: "faded" } as const;
const down: Mark = { tone: "faded", note: { en: "down", zh: "已停机" } };
const roles = {
  follower: { en: "follower", zh: "Follower" },
  candidate: { en: "candidate", zh: "Candidate" },
  leader: { en: "leader", zh: "Leader" },
};

export function draw(name: PictureName, snapshot: Snapshot, marks: Marks = {}): Drawing {
  const drawing = name === "raft" ? drawMembers(snapshot) : drawCluster(snapshot);
  const places = { ...drawing.places };
  for (const [id, mark] of Object.entries(marks.places ?? {}))
    places[id] = { items: [], ...places[id], ...mark };
  return { ...drawing, places, send: marks.send ?? [] };
}

/** Gives every highlight the color of a failure. */
export function markAsWrong({ places = {}, ...marks }: Marks = {}): Marks {
  const recolor = (mark: Mark): Mark => (mark.tone ? { ...mark, tone: "fail" } : mark);
  const entries = Object.entries(places).map(([id, mark]) => [id, recolor(mark)]);
  return { ...marks, places: Object.fromEntries(entries) };
}

/** Shortens the name of a Deployment's pod to the suffix in which it differs from the others. */
export const shortenPodName = (name: string): string =>
  name.replace(/^.+-\w{8,10}-(?=\w{5}$)/, "…");

const isCut = ({ faults }: Snapshot, name: string): boolean =>
  faults.some(({ kind, target }) => kind === "cut" && target === name);

/** A pod is drawn in etcd until it has a node. */
function drawCluster(snapshot: Snapshot): Drawing {
  const { processes, nodes, unscheduled } = snapshot;
  const healthOf = (process: string): Mark =>
    processes.some(({ name, running }) => name === process && !running) ? down : {};
  const places: Record<string, State> = {
    api: { items: [], ...healthOf("apiserver") },
    etcd: { items: drawPods(unscheduled, "api") },
  };
  for (const node of nodes)
    places[node.name] = { items: drawPods(node, "etcd"), ...healthOf(node.name) };
  const cutNodes = nodes.filter(({ name }) => isCut(snapshot, name));
  return { places, cut: cutNodes.map(({ name }) => ({ from: name, to: "api", arrow: false })) };
}

function drawPods(group: PodGroup, from: string): Item[] {
  const pods = group.pods.filter(({ namespace }) => namespace === "default").slice(0, mostPods);
  const items = pods.map(({ name, state }) => ({
    id: name,
    label: shortenPodName(name),
    from,
    ...(state !== "starting" && { tone: podTones[state] }),
  }));
  const hasMore = pods.length === mostPods && group.count > mostPods;
  return hasMore ? [...items, { id: "more", label: `+${group.count - mostPods}` }] : items;
}

function drawMembers(snapshot: Snapshot): Drawing {
  const members = snapshot.etcdMembers;
  const names = members.map(({ name }) => name);
  const links = names.flatMap((from, index) =>
    names.slice(index + 1).map((to) => ({ from, to, arrow: false })),
  );
  return {
    places: Object.fromEntries(members.map((member) => [member.name, drawMember(member)])),
    cut: links.filter(({ from, to }) => isCut(snapshot, from) || isCut(snapshot, to)),
  };
}

function drawMember({ raft }: ShownMember): State {
  if (!raft) return { items: [], ...down };
  const { role, term } = raft;
  const label = roles[role === "deposed" ? "leader" : role];
  return {
    items: [
      { id: "role", label, ...(role === "leader" && { tone: "new" }) },
      { id: "term", label: { en: `term ${term}`, zh: `任期 ${term}` } },
    ],
  };
}
