export { begin, change, sizesOf, type Stack } from "../figure";
