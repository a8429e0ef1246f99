export { default as compaction } from "../scenes/compaction";
