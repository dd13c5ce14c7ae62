import { endProcess } from '@tribune/platform/process';
import { followServiceManager } from '@tribune/platform/system';
import { runAgent } from './commands/agent';
import { HELP } from './commands/help-flags';
import type * as MainModule from './main';
import { processTerminal } from './terminal/terminal';

/** The program. An agent starts without the code of the other commands, which it would keep in memory for as long as it runs. */
export async function start(): Promise<void> {
  followServiceManager();
  const [command, ...argv] = process.argv.slice(2);
  const isAgent = command === 'agent' && !process.env['COMP_LINE'] && !argv.some((word) => HELP.has(word));
  if (isAgent) endProcess(await runAgent(argv, processTerminal()));
  else await (require('./main') as typeof MainModule).main();
}
