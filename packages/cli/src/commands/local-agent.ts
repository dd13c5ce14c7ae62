import { unexpectedStatus } from '@tribune/agent-client/failure';
import { addressOf } from '@tribune/http-api/address';
import { CommandError, withContext } from '../errors/command-error';
import { text, toggle } from '../flags/flag';
import { readAll } from '../terminal/read-argument';
import { command } from './command';

export const info = command({
  usage: 'info [options]',
  about: '  Provides debugging information for operators.',
  api: 'client',
  flags: {},
  async run({ terminal, client }) {
    const { Stats } = await withContext('Error querying agent', () => client().ask('GET /v1/agent/self'));
    for (const [group, values] of Object.entries(Stats ?? {}).sort(([a], [b]) => (a < b ? -1 : 1))) {
      terminal.print(`${group}:`);
      for (const key of Object.keys(values).sort()) terminal.print(`\t${key} = ${String(values[key])}`);
    }
    return 0;
  },
});

export const monitor = command({
  usage: 'monitor [options]',
  about: `  Shows recent log messages of a Tribune agent, and attaches to the agent,
  outputting log messages as they occur in real time. The monitor lets you
  listen for log levels that may be filtered out of the agent's own log. For
  example your agent may only be logging at INFO level, but with the monitor
  you can see the DEBUG level logs.`,
  api: 'client',
  flags: {
    'log-json': toggle('Output logs in JSON format.'),
    'log-level': text('Log level of the agent.', 'INFO'),
  },
  async run({ flags, terminal, client }) {
    const signal = terminal.interrupted();
    const query = { loglevel: flags['log-level'], logjson: flags['log-json'] ? 'true' : undefined };
    try {
      const lines = await withContext('Error starting monitor', async () => {
        const answer = await client().stream({ ...addressOf('GET /v1/agent/monitor', query), signal });
        if (answer.statusCode === 200) return answer;
        throw unexpectedStatus(answer.statusCode ?? 0, (await readAll(answer)).toString());
      });
      for await (const chunk of lines) terminal.write(chunk as Uint8Array);
    } catch (error) {
      if (signal.aborted) return 0;
      if (error instanceof CommandError) throw error;
    }
    terminal.print('\nRemote side ended the monitor! This usually means that the\nremote side has exited or crashed.');
    return 1;
  },
});

export const reload = command({
  usage: 'reload',
  about: `  Causes the agent to reload configurations. This can be used instead of sending
  the SIGHUP signal to the agent.`,
  api: 'client',
  flags: {},
  async run({ terminal, client }) {
    await withContext('Error reloading', () => client().tell('PUT /v1/agent/reload'));
    terminal.print('Configuration reload triggered');
    return 0;
  },
});

export const leave = command({
  usage: 'leave [options]',
  about: '  Causes the agent to gracefully leave the cluster and shutdown.',
  api: 'client',
  flags: {},
  async run({ args, terminal, client }) {
    if (args.length > 0) throw new CommandError(`Error found unexpected args: [${args.join(' ')}]`, true);
    await withContext('Error leaving', () => client().tell('PUT /v1/agent/leave'));
    terminal.print('Graceful leave complete');
    return 0;
  },
});
