import { refuseRetired } from "./retired";

refuseRetired("hostile");
