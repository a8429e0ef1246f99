/** Kept for labs of other courses that were written before lib/contract existed. */
export { defineLab } from "../contract/lab";
