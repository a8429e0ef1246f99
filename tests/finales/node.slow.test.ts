import { nodeOutline } from "@/cluster/finale/node/outline";
import { nodeScript } from "@/cluster/finale/node/script";
import { describeEveryChoice } from "./every-choice";

describeEveryChoice(nodeOutline, nodeScript);
