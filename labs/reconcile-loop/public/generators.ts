export { begin, change, most, step, type Loop } from "../figure";
