/** Whose requests keep the API server or the DNS servers busy. */
import type { PodRequest } from "@/cluster/live/causes/facts";
import type { ObjectSnapshot } from "../archive";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatCount, groupedBy, say, shortenText } from "../words";

/** The requests of this many ms count as the load at a moment. */
const period = 30_000;

/** The groups of requests with one workload and one URL that make up a quarter of the load or more. */
function findHeaviestGroups(
  builder: ExplanationBuilder,
  requests: readonly PodRequest[],
  weightOf: (requests: readonly PodRequest[]) => number,
): { owner: ObjectSnapshot; requests: PodRequest[] }[] {
  const owners = new Map(
    [...new Set(requests.map(({ from }) => from))].map((uid) => {
      const pod = builder.last(builder.ledger.withUid(uid));
      return [uid, pod && builder.topOwner(pod)];
    }),
  );
  const keyOf = ({ from, target }: PodRequest) =>
    `${owners.get(from)?.tracked.uid} ${target.host}${target.path}`;
  return [...groupedBy(requests, keyOf).values()]
    .filter((group) => weightOf(group) * 4 >= weightOf(requests))
    .sort((a, b) => weightOf(b) - weightOf(a))
    .flatMap((group) => {
      const owner = owners.get(group[0]!.from);
      return owner ? { owner, requests: group } : [];
    });
}

const inPeriodBefore = (requests: readonly PodRequest[], end: number) =>
  requests.filter(({ time }) => end - period <= time && time <= end);

const bytesOf = (requests: readonly PodRequest[]) =>
  requests.reduce((sum, { bytes }) => sum + bytes, 0);

/** Explains an API server that has spent a quarter or more of the time before `end` on pods' lists. */
export function listOverload(
  builder: ExplanationBuilder,
  lists: readonly PodRequest[] | undefined,
  end: number,
): PendingStep | undefined {
  const { listRate = Infinity } = builder.live;
  const recentRequests = inPeriodBefore(lists ?? [], end);
  const busyMs = (1_000 * bytesOf(recentRequests)) / listRate;
  if (busyMs * 4 < period) return undefined;
  const because = findHeaviestGroups(builder, recentRequests, bytesOf).map(
    ({ owner, requests }) => {
      const { path, query } = requests.at(-1)!.target;
      const url = shortenText(query ? `${path}?${query}` : path, 120);
      const label = builder.label(owner.tracked);
      const size = Math.round(bytesOf(requests) / 1_000);
      const text = say(
        `${label} had fetched ${formatCount(requests.length, "list")} with ${size} kB in the last ${period / 1_000} seconds, such as \`${url}\`.`,
        `此前 ${period / 1_000} 秒内，${label} 获取了 ${requests.length} 次列表，共 ${size} kB，例如 \`${url}\`。`,
      );
      const cause = builder.write(builder.setter(owner.version, ".spec"), owner.tracked);
      return builder.finding(text, {
        tracked: owner.tracked,
        because: [cause],
        topic: "flowControl",
      });
    },
  );
  const state =
    busyMs * 2 >= period
      ? say("was overloaded", "过载了")
      : say("was busy with lists", "正忙于处理列表");
  const text = say(
    `The API server ${state.en}. It can encode ${Math.round(listRate / 1_000)} kB of lists in a second, and other requests wait behind them.`,
    `API Server ${state.zh}：它每秒只能编码 ${Math.round(listRate / 1_000)} kB 的列表，其他请求都要排在后面等待。`,
  );
  return builder.finding(text, { because, topic: "flowControl" });
}

/** The workloads that have caused most of the latest DNS lookups, if they repeat theirs often. */
export function lookupSources(builder: ExplanationBuilder): PendingStep[] {
  const recentRequests = inPeriodBefore(builder.causes.lookups, builder.moment.time);
  return findHeaviestGroups(builder, recentRequests, ({ length }) => length)
    .filter(({ requests }) => requests.length >= period / 1_000)
    .map(({ owner, requests }) => {
      const label = builder.label(owner.tracked);
      const { host } = requests[0]!.target;
      const text = say(
        `${requests.length} of the latest ${recentRequests.length} DNS lookups were from ${label}, for ${host}.`,
        `最近的 ${recentRequests.length} 次 DNS 查询中，有 ${requests.length} 次是 ${label} 在查询 ${host}。`,
      );
      return builder.finding(text, { tracked: owner.tracked, topic: "dns" });
    });
}
