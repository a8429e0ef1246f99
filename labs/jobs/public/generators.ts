export { at, clockOf, every, hour, minute, newCronJob } from "../play/cron-store";
