export { runBothPaths } from "../figure";
