/** Earlier releases documented this path. The command is now `npm run generate`. */
import "./commands/generate/content-docs";
