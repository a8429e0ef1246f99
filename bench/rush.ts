import { refuseRetired } from "./retired";

refuseRetired("rush");
