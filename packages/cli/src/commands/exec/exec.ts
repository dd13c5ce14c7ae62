import type { HttpClient } from '@tribune/agent-client/http-client';
import { RenewedSession } from '@tribune/agent-client/session';
import { isDefault, tenancyOf } from '@tribune/agent-client/tenancy';
import { foregroundClock, sleep } from '@tribune/platform';
import { messageOf } from '@tribune/platform/coded-error';
import { CommandError, usageError, withContext } from '../../errors/command-error';
import { duration, text, toggle } from '../../flags/flag';
import { patternOf } from '../../flags/pattern';
import { printJson, type Json } from '../../json/exact-json';
import { readAll } from '../../terminal/read-argument';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { followJob } from './follow-job';

const WAIT_NS = 2e9;
const REPLICATION_WAIT_NS = 200e6;

/**
 * Runs a command on other agents, in Consul's way: the job is stored under `<prefix>/<session>/job`, a user event names
 * it, and the agents write their answers beside it.
 */
export const exec = command({
  usage: 'exec [options] [-|command...]',
  about: `  Evaluates a command on remote Consul nodes. The nodes responding can
  be filtered using regular expressions on node name, service, and tag
  definitions. If a command is '-', stdin will be read until EOF
  and used as a script input.

  Only agents with "disable_remote_exec = false" take part.`,
  api: 'server',
  flags: {
    node: text('Regular expression to filter on node names.'),
    prefix: text('Prefix in the KV store to use for request data.', '_rexec'),
    service: text('Regular expression to filter on service instances.'),
    shell: toggle('Use a shell to run the command.', true),
    tag: text('Regular expression to filter on service tags. Must be used with -service.'),
    verbose: toggle('Enables verbose output.'),
    wait: duration('Period to wait with no responses before terminating execution. The default value is 2s.'),
    'wait-repl': duration(
      'Period to wait for replication before firing event. This is an optimization to allow stale reads to be performed. The default value is 200ms.',
    ),
  },
  async run({ flags, args, terminal, client: connect }) {
    const waitNs = flags.wait ?? WAIT_NS;
    const job = await readJob(args, flags.shell, terminal);
    const filters = { node: flags.node, service: flags.service, tag: flags.tag };
    for (const [name, pattern] of Object.entries(filters)) patternOf(pattern, `${name} filter`);
    if (flags.tag !== '' && flags.service === '')
      throw new CommandError('Cannot provide tag filter without service filter.');
    if (!isDefault(connect().tenancy.Namespace))
      throw new CommandError('Agents read jobs only from the namespace "default". Unset CONSUL_NAMESPACE.');

    const log = (line: string): void => (flags.verbose ? terminal.print(line) : undefined);
    const interrupted = terminal.interrupted();
    const { Config: agent } = await withContext('Error querying Consul agent', () =>
      connect().ask('GET /v1/agent/self', { dc: undefined }),
    );
    // The event reaches the agents of this agent's partition, and they read the job in its namespace `default`, whatever the token's is.
    const { Partition } = tenancyOf(agent);
    const client = Partition ? connect().inPartition(Partition) : connect();
    const session = await createSession(client, agent, log);
    const folder = `${flags.prefix.replace(/\/+$/, '')}/${session.id}`;
    try {
      log(`Created remote execution session: ${session.id}`);
      await uploadJob(client, `${folder}/job`, session.id, printJson({ ...job, Wait: waitNs }));
      log('Uploaded remote execution spec');
      await sleep(foregroundClock, (flags['wait-repl'] ?? REPLICATION_WAIT_NS) / 1e6, interrupted);
      if (interrupted.aborted) return 1;
      log(`Fired remote execution event: ${await fireEvent(client, flags.prefix, session.id, filters)}`);
      const startedMs = foregroundClock.monotonicMs();
      const outcome = await followJob({
        client,
        folder,
        waitMs: waitNs / 1e6,
        terminal,
        interrupted,
        verbose: flags.verbose,
      });
      if (outcome === 'interrupted') return 1;
      log(`Completed in ${((foregroundClock.monotonicMs() - startedMs) / 1000).toFixed(2)} seconds`);
      return outcome === 'failed' ? 2 : 0;
    } finally {
      // In this order: without the session no agent can write results after the deletion.
      await session.end();
      await client.tell('DELETE /v1/kv/{key}', { key: folder, recurse: true }).catch(() => {});
    }
  },
});

async function readJob(
  args: readonly string[],
  shell: boolean,
  { stdin }: Terminal,
): Promise<Readonly<Record<string, Json>>> {
  if (args.join(' ') === '-') {
    if (!shell) throw new CommandError('Cannot configure -shell=false when reading from stdin');
    const script = await withContext('Failed to read stdin', () => readAll(stdin));
    if (script.length > 0) return { Script: script.toString('base64') };
  } else if (args.join(' ') !== '') return shell ? { Command: args.join(' ') } : { Args: args };
  throw usageError('Must specify a command to execute');
}

/** A session belongs to a node. For another datacenter that is one of its servers. */
async function createSession(
  client: HttpClient,
  agent: { readonly NodeName: string; readonly Datacenter: string },
  log: (line: string) => void,
): Promise<RenewedSession> {
  const { datacenter } = client;
  return withContext('Failed to create session', async () => {
    if (datacenter === '' || datacenter === agent.Datacenter)
      return RenewedSession.create(client, foregroundClock, { Name: 'Remote Exec', Behavior: 'delete' });
    log('Remote exec in foreign datacenter, using Session TTL');
    const node = await serverOf(client);
    log(`Binding session to remote node ${node}@${datacenter}`);
    const name = `Remote Exec via ${agent.NodeName}@${agent.Datacenter}`;
    return RenewedSession.create(client, foregroundClock, {
      Name: name,
      Node: node,
      Checks: [],
      NodeChecks: [],
      Behavior: 'delete',
    });
  });
}

async function serverOf(client: HttpClient): Promise<string> {
  const problem = 'Failed to find Consul server in remote datacenter';
  const servers = await client
    .ask('GET /v1/health/service/{service}', { service: 'consul', passing: '1' })
    .catch((error: unknown) => {
      throw new Error(`${problem}: ${messageOf(error)}`);
    });
  if (!servers[0]) throw new Error(problem);
  return servers[0].Node.Node;
}

async function uploadJob(client: HttpClient, key: string, session: string, body: string): Promise<void> {
  await withContext('Failed to create job file', async () => {
    const isAcquired = await client.ask('PUT /v1/kv/{key}', { key, acquire: session }, { body });
    if (!isAcquired) throw new Error(`failed to acquire key ${key}`);
  });
}

async function fireEvent(
  client: HttpClient,
  prefix: string,
  session: string,
  filters: Readonly<Record<string, string>>,
): Promise<string> {
  const query = Object.fromEntries(Object.entries(filters).filter(([, pattern]) => pattern !== ''));
  const body = printJson({ Prefix: prefix, Session: session });
  const { ID } = await withContext('Failed to fire event', () =>
    client.ask('PUT /v1/event/fire/{name}', { name: '_rexec', ...query }, { body }),
  );
  return ID;
}
