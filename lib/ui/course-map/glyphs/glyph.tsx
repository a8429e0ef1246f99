import { controlPlane } from "./control-plane";
import { Arrow, Box } from "./shapes";
import { surroundings } from "./surroundings";
import { workloads } from "./workloads";

const glyphs = { ...surroundings, ...controlPlane, ...workloads };

/** The lessons that have a drawing of their own. */
export const drawnLessons = Object.keys(glyphs);

/** For every other lesson: one process that talks to another. */
const plain = (
  <>
    <Box x={2} y={9} w={10} h={10} solid />
    <Arrow from={[14, 14]} to={[30, 14]} />
    <Box x={32} y={9} w={10} h={10} />
  </>
);

/** The small drawing of a lesson's part of the machine. Decorative: the label beside it says what it is. */
export function Glyph({ lesson, className }: { lesson: string; className?: string }) {
  return (
    <svg viewBox="0 0 44 28" width="44" height="28" aria-hidden="true" className={className}>
      {drawnLessons.includes(lesson) ? glyphs[lesson] : plain}
    </svg>
  );
}
