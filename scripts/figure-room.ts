/** Earlier releases documented this path. The command is now `npm run figure-heights`. */
import "./commands/figure-heights/main";
