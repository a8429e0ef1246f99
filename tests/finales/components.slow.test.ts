import { componentsOutline } from "@/cluster/finale/components/outline";
import { componentsScript } from "@/cluster/finale/components/script";
import { describeEveryChoice } from "./every-choice";

describeEveryChoice(componentsOutline, componentsScript);
