import { randomFrom, stream } from "@/lib/sim/random/streams";
import { DAY, type Job, type Team } from "../starter/day";

/** A job with its real running time, which no policy gets to see. */
export interface PlannedJob {
  readonly job: Job;
  readonly duration: number;
}

type Shape = readonly [pods: number, gpusPerPod: number];
type Range = readonly [least: number, most: number];

/** Jobs of one sort. Their arrivals are spread over the hours, with one in each equal interval. */
interface Source {
  readonly team: Team;
  readonly kind: Job["kind"];
  readonly count: number;
  readonly hours: Range;
  readonly shapes: readonly Shape[];
  readonly minutes: Range;
}

const one: Shape = [1, 1];
const two: Shape = [1, 2];
const four: Shape = [1, 4];

/** The teams ask for slightly more GPU time than the day has. */
function sourcesOf(sweeps: readonly number[]): Source[] {
  const research = { team: "research", kind: "training" } as const;
  const vision = { team: "vision", kind: "training" } as const;
  const serving = {
    team: "product",
    kind: "inference",
    shapes: [one, one, two],
    minutes: [20, 70],
  } as const;
  return [
    // A hyperparameter sweep is a burst of small jobs. The first is left over from the evening.
    ...sweeps.map((hour): Source => ({
      ...research,
      count: 14,
      hours: [hour, hour + 0.25],
      shapes: [one, two, two],
      minutes: [120, 330],
    })),
    { ...research, count: 4, hours: [0, 22], shapes: [four], minutes: [60, 180] },
    {
      ...vision,
      count: 9,
      hours: [0, 19],
      shapes: [four, [2, 4], [2, 4], [3, 4]],
      minutes: [100, 260],
    },
    {
      team: "product",
      kind: "training",
      count: 6,
      hours: [0, 22],
      shapes: [two, [2, 2], four],
      minutes: [60, 180],
    },
    { ...serving, count: 16, hours: [0, 24] },
    { ...serving, count: 22, hours: [10, 14] },
    { ...serving, count: 22, hours: [18, 22] },
  ];
}

/** The jobs of one day in order of arrival. A job's id is its index. */
export function workload(seed: number, day: number): PlannedJob[] {
  const random = randomFrom(() => stream(seed, "gpu-day", String(day)));
  const drawn = sourcesOf([0, random.int(7, 10), random.int(14, 17)]).flatMap(
    ({ team, kind, count, hours: [from, to], shapes, minutes }) =>
      Array.from({ length: count }, (_, index) => {
        const hour = from + ((to - from) * (index + random.next())) / count;
        const [pods, gpusPerPod] = random.pick(shapes);
        const duration = random.int(minutes[0], minutes[1]);
        const estimate = random.int(duration, 2 * duration);
        const arrival = Math.min(DAY - 1, Math.floor(hour * 60));
        return { team, kind, pods, gpusPerPod, arrival, estimate, duration };
      }),
  );
  return drawn
    .sort((a, b) => a.arrival - b.arrival)
    .map(({ duration, ...job }, id) => ({ job: { id, ...job }, duration }));
}
