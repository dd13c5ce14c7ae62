import type * as Assistant from '../assistant/server';
import { CommandError, expectArguments, withContext } from '../errors/command-error';
import { int, texts } from '../flags/flag';
import { tenancyFlags } from '../flags/http-flags';
import { command } from './command';

/** A file of its own in the bundle: no other command needs what it loads. */
const load = (): typeof Assistant => require('../assistant/server') as typeof Assistant;
const CHANGES = 'drain, weight or undo';

export const mcp = command({
  usage: 'mcp [options]',
  about: `  Answers questions of AI assistants about the datacenter, by the Model Context
  Protocol (MCP): which services there are, whether they are healthy and why not,
  what has changed and who did it. An assistant starts this command itself:

      { "mcpServers": { "tribune": { "command": "tribune", "args": ["mcp"] } } }

  It sees what the access token lets it see, which it gets as every command does,
  for example from TRIBUNE_HTTP_TOKEN. It changes nothing, unless that is allowed:

      $ tribune mcp -allow=drain -allow=weight

  With a port, programs on this machine use HTTP, each with the token in the
  header X-Consul-Token or Authorization:

      $ tribune mcp -port=8580`,
  api: 'server',
  flags: {
    allow: texts(`What assistants may change: ${CHANGES}. This flag may be specified multiple times.`, 'string'),
    port: int('Serve HTTP on this port of 127.0.0.1, instead of standard input and output.'),
    ...tenancyFlags,
  },
  async run({ flags: { allow, port }, args, terminal, client }) {
    expectArguments(args);
    const { CHANGES: known, serveLoopback, serveStreams } = load();
    const allowed = allow.map((given) => {
      const change = known.find((one) => one === given);
      if (change === undefined) throw new CommandError(`Invalid -allow=${given}: must be ${CHANGES}`);
      return change;
    });
    const ended = terminal.interrupted();
    if (port === 0) {
      await serveStreams({ input: terminal.stdin, write: terminal.write }, client(), allowed, ended);
      return 0;
    }
    const service = await withContext('Error listening', () => serveLoopback(port, client(), allowed));
    terminal.printError(`Answering at ${service.url}`);
    await new Promise((resolve) => ended.addEventListener('abort', resolve));
    await service.close();
    return 0;
  },
});
