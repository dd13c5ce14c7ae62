import type { HttpClient } from '@tribune/agent-client/http-client';
import { isFollower } from '@tribune/model';
import { foregroundClock, sleep } from '@tribune/platform/clock';
import { CommandError, usageError, withContext } from '../../errors/command-error';
import { toggle } from '../../flags/flag';
import { linesOf } from '../../output/printable';
import { command } from '../command';
import { cutoverPlan, settledServers, type RaftServer } from './cutover-plan';

const NOT_READY = 2;
/** A state of a gigabyte takes minutes. Milliseconds. */
const CUTOVER_MS_MAX = 600_000;
const SLOW_MS = 15_000;
const POLL_MS = 100;

export const migrateCutover = command({
  usage: 'migrate cutover [options]',
  about: `  Hands the datacenter over from the last server of Consul to the servers of
  Tribune that follow it, and then has that server leave. Run it against that
  server. It changes nothing unless all followers are healthy and have a vote.
  With ACLs, it needs operator:write and agent:write.

    $ tribune migrate cutover -dry-run
    $ tribune migrate cutover

  Returns 0 if the cutover is complete or possible, 2 if the datacenter is not
  ready for it, and 1 after an error.`,
  api: 'server',
  flags: { 'dry-run': toggle('Only report whether the datacenter is ready.') },
  async run({ flags, args, terminal, client: connect }) {
    if (args.length > 0) throw usageError(`Expected no arguments, got ${args.length}`);
    const client = connect();
    const own = await withContext('Error connecting to the agent', () => consulServerName(client));
    if (own === undefined)
      throw new CommandError(
        'This agent is no server of Consul: run the command against the last one, with -http-addr',
      );
    const readServers = () => withContext('Error reading the servers', () => serversOf(client));
    const plan = cutoverPlan(own, await settledServers(readServers, (ms) => sleep(foregroundClock, ms)));
    if ('obstacles' in plan) {
      terminal.print(`Not ready for the cutover:\n${linesOf(plan.obstacles.map((line) => `  ${line}`))}`);
      return NOT_READY;
    }
    const { id, name } = plan.successor;
    terminal.print(linesOf([`Ready for the cutover from ${own} to ${name}`]));
    if (flags['dry-run']) return 0;
    await withContext('Error transferring the leadership', () =>
      client.ask('POST /v1/operator/raft/transfer-leader', { id }),
    );
    await awaitLeader(client, own, () => terminal.print(linesOf([stillWaiting(own)])));
    // The operator may have done the next step meanwhile, and `leave` would then stop a server of Tribune.
    if ((await withContext(`Tribune leads, but ${own} does not answer`, () => consulServerName(client))) !== own) {
      terminal.print(linesOf([`The cutover is complete, and Consul no longer runs on ${own}`]));
      return 0;
    }
    terminal.print(linesOf([`Tribune leads the datacenter. ${own} is leaving`]));
    await withContext(`The cutover is complete, but ${own} has not left: stop it now`, () =>
      client.tell('PUT /v1/agent/leave'),
    );
    terminal.print(linesOf([`The cutover is complete. Disable Consul on ${own}, and start Tribune there`]));
    return 0;
  },
});

const stillWaiting = (own: string): string =>
  `No server leads yet. A large state takes time. If a server of Tribune is lost, replace Consul on ${own} now: its vote is needed`;

/** Undefined if the agent is no server of Consul. */
async function consulServerName(client: HttpClient): Promise<string | undefined> {
  const { Member } = await client.ask('GET /v1/agent/self');
  const { role, build = '' } = Member.Tags ?? {};
  return role === 'consul' && !build.endsWith(':tribune') ? Member.Name : undefined;
}

async function serversOf(client: HttpClient): Promise<readonly RaftServer[]> {
  const [{ Servers }, members, state] = await Promise.all([
    client.ask('GET /v1/operator/raft/configuration'),
    client.ask('GET /v1/agent/members'),
    client.ask('GET /v1/operator/autopilot/state'),
  ]);
  return Servers.map(({ ID: id, Node: name, Voter: isVoter, Leader: isLeader }) => ({
    id,
    name,
    isVoter,
    isLeader,
    isFollower: members.some(({ Tags }) => Tags?.['id'] === id && isFollower({ tags: Tags })),
    isHealthy: state.Servers[id]?.Healthy === true,
  }));
}

/** The server of Consul forwards this request to whichever server leads. */
async function awaitLeader(client: HttpClient, own: string, onSlow: () => void): Promise<void> {
  const slow = foregroundClock.setTimer(SLOW_MS, onSlow);
  await awaitTribune(client, own).finally(() => slow.cancel());
}

async function awaitTribune(client: HttpClient, own: string): Promise<void> {
  for (
    const untilMs = performance.now() + CUTOVER_MS_MAX;
    performance.now() < untilMs;
    await sleep(foregroundClock, POLL_MS)
  ) {
    const answer = await client.ask('GET /v1/operator/raft/configuration').catch(() => undefined);
    const leader = answer?.Servers.find(({ Leader }) => Leader);
    if (leader?.Node === own && (await consulServerName(client).catch(() => own)) === own)
      throw new CommandError('The cutover has failed, and Consul leads as before: see the logs');
    if (leader) return;
  }
  throw new CommandError('No server leads the datacenter: see /readyz and the logs of the servers of Tribune');
}
