/**
 * For each part of a track's finale, its labs and the files whose decisions the finale shows. The
 * first track's stages finish all of these files.
 */
export const finaleFiles = {
  admission: { "admission-chain": ["admission_chain.ts", "default_toleration_seconds.ts"] },
  raft: {
    "raft-election": ["raft.ts", "handlers.ts"],
    "raft-log": ["leader.ts", "follower.ts", "commit.ts"],
  },
  informer: { informer: ["reflector.ts", "backoff.ts", "delta_fifo.ts", "process_deltas.ts"] },
  workqueue: { workqueue: ["queue.ts", "rate_limiters.ts"] },
  scheduler: { scheduler: ["taint_toleration.ts", "fit.ts", "run_score.ts", "select_host.ts"] },
} as const;

/** The labs whose code runs in the finale. */
export const finaleLabs: readonly string[] = Object.values(finaleFiles).flatMap(Object.keys);
