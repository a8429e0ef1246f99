export { begin, change, step, type Deed, type Loop } from "../figure";
