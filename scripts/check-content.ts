/** Earlier releases documented this path. The command is now `npm run check-content`. */
import "./commands/check-content/main";
