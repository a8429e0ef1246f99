/** Earlier releases documented this path. The command is now `npm run assets`. */
import "./build-tools/labs-step";
