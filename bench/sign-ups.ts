import { refuseRetired } from "./retired";

refuseRetired("sign-ups");
