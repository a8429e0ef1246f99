export { schedule } from "@/lib/sim/scenario";
