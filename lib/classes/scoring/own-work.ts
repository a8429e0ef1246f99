/**
 * Loads one student's row of the gradebook. Most of that cost is the same for one student as for
 * ten, so the students of a class who ask at the same time share one load. It starts after the
 * last of them has asked, so nobody gets results that are older than their request.
 */
import { isDeepStrictEqual } from "node:util";
import type { Database } from "@/lib/db";
import { type ClassSite, fewStudents, type Membership } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { type Gradebook, loadGradebookAt, workOf } from "./gradebook";

/** A load that has not started yet. */
interface Batch {
  /** By member id. */
  readonly seats: Map<string, Membership>;
  readonly book: Promise<Gradebook>;
}

/** By class id. */
const batchesByDatabase = new WeakMap<Database, Map<string, Batch>>();

/** A student's assignments in one class, with their results. */
export async function loadWorkOfSeat(site: ClassSite, seat: Membership) {
  const { seats, book: shared } = joinBatch(site, seat);
  const book = await shared.catch((error: unknown) => {
    if (seats.size === 1) throw error;
    // One student's damaged row must not fail their classmates' requests.
    return loadRows(site, [seat]);
  });
  const row = book.rows.find(({ student }) => student.id === seat.id);
  return workOf(book, row);
}

function joinBatch(site: ClassSite, seat: Membership): Batch {
  const batches = batchesByDatabase.get(site.db) ?? new Map<string, Batch>();
  batchesByDatabase.set(site.db, batches);

  const open = batches.get(seat.classId);
  if (open && open.seats.size < fewStudents && isSameClass(open, seat)) {
    open.seats.set(seat.id, seat);
    return open;
  }

  const seats = new Map([[seat.id, seat]]);
  const book = Promise.resolve(site.waitForQueuedReads?.()).then(() => {
    if (batches.get(seat.classId)?.book === book) batches.delete(seat.classId);
    return loadRows(site, [...seats.values()]);
  });
  batches.set(seat.classId, { seats, book });
  return { seats, book };
}

/** An instructor may have changed the class's settings between two students' requests. */
function isSameClass({ seats }: Batch, seat: Membership): boolean {
  const [first] = seats.values();
  return isDeepStrictEqual(first?.class, seat.class);
}

async function loadRows(site: ClassSite, seats: readonly Membership[]): Promise<Gradebook> {
  const classRow = seats[0]!.class;
  const assignments = await loadAssignments(site, classRow.id);
  return loadGradebookAt(site, classRow, assignments, seats, Date.now());
}
