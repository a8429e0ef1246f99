import { fixedRandom } from "@/labs/world/testing/fakes";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import type { Context } from "../student";

const rules = {
  grows: {
    en: "The base delay is multiplied by factor after each step, up to cap, and step() adds up to jitter times the base delay.",
    zh: "基础延迟每一步乘以 factor，以 cap 为上限；step() 再加上最多 jitter 倍基础延迟的随机量。",
  },
  resets: {
    en: "The delays start over after resetInterval, counted from the last reset or from the last step.",
    zh: "经过 resetInterval 之后延迟从头开始。可以从上次重置算起，也可以从上一步算起。",
  },
};

/** In ms. A solution may round the range of the jitter, draw a whole number from it, and round the sum. */
export const rounding = 2;

/** Stage 4: steps and pauses with uneven settings. */
export function backoffSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const sim = t.sim();
    await sim.advance(run.cycle(0, 7_001, 7_001));
    const duration = run.pick<number>(3, 70, 999);
    const factor = run.cycle(1.3, 2, 1, 1.5, 3);
    // The jitter's range stays below 2^31. Above that, `random.int` draws differently from `next`.
    const cap = run.pick(duration, 1_001, 800_000_000);
    const settings = {
      duration,
      factor,
      cap,
      jitter: run.cycle(2.5, 0.1, 1, 0),
      resetInterval: 10_000,
    };
    const drawn = run.pick(0, 0.25, 0.75);

    run.note(["new Backoff", settings]);
    run.note(`random.next = () => ${drawn}`);
    const backoff = new t.student.backoff.Backoff({
      ...settings,
      clock: sim.clock,
      random: fixedRandom(drawn),
    });

    // Both ways to count the reset interval are allowed, so each has a state until a step rules it out.
    let states = [false, true].map((fromLastStep) => ({
      fromLastStep,
      since: sim.now,
      base: duration,
    }));

    const step = (count: number) => {
      run.note(count === 1 ? "step()" : `${count} × step()`);
      for (let i = 0; i < count; i++) {
        const actual = backoff.step();
        let expected = 0;
        states = states.filter((state) => {
          const isDue = sim.now - state.since > settings.resetInterval;
          if (isDue) state.base = duration;
          if (isDue || state.fromLastStep) state.since = sim.now;
          expected = state.base * (1 + settings.jitter * drawn);
          state.base = Math.min(state.base * factor, cap);
          return Number.isFinite(actual) && Math.abs(actual - expected) <= rounding;
        });
        const isAboutReset =
          i === 0 &&
          run.taken.length > 0 &&
          (expected < actual || actual <= duration * (1 + settings.jitter * drawn) + rounding);
        if (states.length === 0)
          run.fail(isAboutReset ? rules.resets : rules.grows, "step()", { expected, actual });
      }
    };

    step(1);
    while (run.next()) {
      const ms = run.pick(0, 0, 3_001, 3_001, 10_001, 35_001);
      if (ms > 0) run.note({ en: `${ms} ms pass`, zh: `经过 ${ms} ms` });
      await sim.advance(ms);
      step(run.pick(1, 1, 2, 2, 5, 5, 35));
    }
  });
}
