import { operatorOutline } from "@/cluster/finale/operator/outline";
import { operatorScript } from "@/cluster/finale/operator/script";
import { describeEveryChoice } from "./every-choice";

describeEveryChoice(operatorOutline, operatorScript, ["delete"]);
