export { default as figureEight } from "../scenes/figure-eight";
export { emptyLogs, Logs, put } from "../scenes/shared/logs";
