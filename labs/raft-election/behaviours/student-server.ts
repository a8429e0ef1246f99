import type { MakeServer } from "../server";
import type { Context } from "./student";

/** A server of the student's making. Each life of each has its modules to itself: what a crash leaves is the disk. */
export const studentServer =
  (t: Context): MakeServer =>
  (capabilities, config) =>
    new (t.afresh().raft.Raft)(capabilities, config);
