import { refuseRetired } from "./retired";

refuseRetired("crashes");
