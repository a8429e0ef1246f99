import { Election } from "@/labs/leader-lease/public/generators";
import * as elected_work from "@/labs/leader-lease/solution/elected_work";
import * as leader_elector from "@/labs/leader-lease/solution/leader_elector";
import * as lease_lock from "@/labs/leader-lease/solution/lease_lock";
import { drain, generator, sentences, type Random } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";
import { Simulation } from "@/lib/sim";

/** In seconds after the leader's last renewal. */
interface Story {
  readonly fault: "crash" | "cut" | "freeze";
  /** When the fault ends, if it does. */
  readonly ends?: number;
  readonly asked: number;
}

/** All times are well away from the limits, so a student need not know about retries and jitter. */
function drawStory(random: Random, variant: string): Story {
  const short = random.int(3, 7);
  const long = 5 * random.int(6, 12);
  const stories: Record<string, Story[]> = {
    harmless: [
      { fault: "cut", asked: short },
      { fault: "cut", ends: random.int(3, 5), asked: long },
      { fault: "freeze", ends: short, asked: long },
    ],
    gap: [
      { fault: "crash", asked: random.int(4, 12) },
      { fault: "cut", asked: random.int(13, 14) },
    ],
    takeover: [
      { fault: "crash", asked: long },
      { fault: "cut", asked: long },
      { fault: "cut", ends: long, asked: long + short },
    ],
    overlap: [{ fault: "freeze", ends: long, asked: long + 1 }],
  };
  return random.pick(stories[variant] ?? []);
}

/** Runs two reference electors. Returns who acts at the end, and when each began or stopped. */
async function run({ fault, ends, asked }: Story, leader: string, standby: string, ahead: number) {
  const sim = new Simulation({ seed: 1, drain, network: { delay: 20 } });
  const election = new Election(sim, () => ({ elected_work, leader_elector, lease_lock }));
  const process = election.add(leader);
  await sim.advance(500);
  election.add(standby, { clock: { ahead } });
  const renewals = () => election.lease?.spec?.renewTime;
  await sim.advance(3000);
  for (const before = renewals(); renewals() === before;) await sim.advance(100);
  await sim.advance(100);

  const start = sim.now;
  if (fault === "crash") process.crash();
  if (fault === "freeze") process.pause();
  const recover = fault === "cut" ? sim.partition([leader], ["apiserver"]) : () => process.resume();
  if (ends !== undefined) {
    await sim.advance(ends * 1000);
    recover();
  }
  await sim.advance((asked - (ends ?? 0)) * 1000);
  const secondOf = (name: string, what: string) => {
    const deed = election.deeds.find((one) => one.name === name && one.what === what);
    return deed && Math.round((deed.at - start) / 1000);
  };
  const gaveUp = secondOf(leader, "stops");
  const tookOver = secondOf(standby, "starts");
  return { acting: election.leaders(), gaveUp, tookOver };
}

const faults = {
  crash: [{ en: "crashes, and stays down", zh: "崩溃，一直没有恢复" }],
  cut: [
    { en: "loses its network", zh: "断网" },
    { en: "gets its network back", zh: "网络恢复" },
  ],
  freeze: [
    { en: "freezes, with its whole machine", zh: "连同所在的机器一起卡住" },
    { en: "wakes up", zh: "恢复运行" },
  ],
} satisfies Record<Story["fault"], Text[]>;

export default generator({
  title: { en: "Who holds the lease", zh: "谁持有租约" },
  section: "clocks",
  variants: ["harmless", "gap", "takeover", "overlap"],
  async draw(random, variant) {
    const story = drawStory(random, variant);
    const [leader, standby] = random.pick([
      ["cm-1", "cm-2"],
      ["cm-2", "cm-1"],
    ] as const);
    const minutes = random.pick([5, 10, 30, -5, -10, -30]);
    const { acting, gaveUp, tookOver } = await run(story, leader, standby, minutes * 60_000);

    const aboutLeader: Text =
      story.fault === "crash"
        ? { en: `${leader} is down.`, zh: `${leader} 已经崩溃。` }
        : gaveUp !== undefined
          ? {
              en: `${leader} tried to renew for 10 seconds, and stopped by itself at ${gaveUp} s.`,
              zh: `${leader} 连续 10 秒续约失败，在第 ${gaveUp} 秒自行退出了。`,
            }
          : tookOver !== undefined
            ? {
                en: `${leader} carries on where it froze, and has not noticed yet that it lost the lease.`,
                zh: `${leader} 醒来后接着干活，还没发现 Lease 已经易主。`,
              }
            : {
                en: `${leader} stops only after trying to renew for 10 seconds, which has not happened.`,
                zh: `${leader} 连续 10 秒续约失败才会退出，这里并没有到 10 秒。`,
              };
    const aboutStandby: Text =
      tookOver === undefined
        ? {
            en: `${standby} has not seen the lease stay unchanged for 15 seconds. The time that its clock shows plays no part.`,
            zh: `${standby} 还没见到 Lease 连续 15 秒不变。它的时钟显示几点，并不影响判断。`,
          }
        : {
            en: `${standby} saw no renewal for 15 seconds, and took over at ${tookOver} s.`,
            zh: `${standby} 连续 15 秒没见到续约，在第 ${tookOver} 秒接管了。`,
          };

    const option = (names: readonly string[], text: Text) => {
      const wrong = (name: string) => names.includes(name) !== acting.includes(name);
      const isRight = !wrong(leader) && !wrong(standby);
      const reason = sentences(
        (isRight || wrong(leader)) && aboutLeader,
        (isRight || wrong(standby)) && aboutStandby,
      );
      return { value: String(names), text, reason };
    };

    const at = (second: number): Text => ({ en: `${second} s`, zh: `${second} 秒` });
    const offset = Math.abs(minutes);

    return {
      given: [
        {
          en: `Two controller managers use the default timeouts. ${leader} leads, and ${standby} stands by, with a clock that is ${offset} minutes ${minutes > 0 ? "ahead" : "behind"}.`,
          zh: `两个控制器管理器都使用默认的超时设置。${leader} 是 Leader；${standby} 是备用副本，它的时钟${minutes > 0 ? "快" : "慢"}了 ${offset} 分钟。`,
        },
        {
          caption: { en: `What happens to ${leader}`, zh: `${leader} 的经历` },
          columns: [{ en: "Time", zh: "时间" }, leader],
          rows: [
            [at(0), { en: "renews the lease", zh: "续约成功" }],
            [{ en: "Just after", zh: "紧接着" }, faults[story.fault][0]!],
            ...(story.ends === undefined ? [] : [[at(story.ends), faults[story.fault][1]!]]),
          ],
        },
      ],
      prompt: {
        en: `Whose controllers are running at ${story.asked} s?`,
        zh: `第 ${story.asked} 秒时，谁的控制器在工作？`,
      },
      answer: String(acting.toSorted()),
      keepOrder: true,
      options: [
        option(["cm-1"], { en: "Only those of cm-1", zh: "只有 cm-1" }),
        option(["cm-2"], { en: "Only those of cm-2", zh: "只有 cm-2" }),
        option(["cm-1", "cm-2"], { en: "Those of both", zh: "两个都在工作" }),
        option([], { en: "Nobody's", zh: "都没在工作" }),
      ],
    };
  },
});
