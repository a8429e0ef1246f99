/** Earlier releases documented this path. The command is now `npm run stamp-translation`. */
import "./commands/stamp-translation/main";
