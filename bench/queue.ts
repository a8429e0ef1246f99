import { refuseRetired } from "./retired";

refuseRetired("queue");
