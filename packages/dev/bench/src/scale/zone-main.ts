/** The process of one zone. It runs its members, and obeys the orders of `Zones`. */
import { createSecureContext } from 'node:tls';
import { eventually } from '@tribune/testkit';
import { Api, inParallel } from './api';
import { clientSecurity } from './client-security';
import type { Member } from './members/member';
import { RealAgent } from './members/real-agent';
import { VirtualAgent } from './members/virtual-agent';
import { VirtualProxy } from './members/virtual-proxy';
import { KEY_EXCHANGE, membersOf, portsOf, ROOT_TOKEN, SERVERS, type Plan } from './plan';
import type { Order, Progress } from './zones';

/** This many members of a zone start at a time, as when machines boot one after the other. */
const STARTING_MAX = { 'virtual-agents': 32, 'real-agents': 2, proxies: 256 } as const;
/** The main process ends a run whose time is over. */
const WAITING = { pauseMs: 50, timeoutMs: Infinity };

function memberFactory(plan: Plan): (member: number) => Member {
  if (plan.kind === 'real-agents') return (member) => new RealAgent(plan, member);
  if (plan.kind === 'proxies') {
    const secureContext = createSecureContext({ ca: [], ecdhCurve: KEY_EXCHANGE });
    const api = new Api(SERVERS, portsOf(plan).http, ROOT_TOKEN);
    return (member) => new VirtualProxy(plan, member, secureContext, api);
  }
  const security = clientSecurity(plan);
  return (member) => new VirtualAgent(plan, member, security);
}

const plan = JSON.parse(process.argv[2]!) as Plan;
const members: Member[] = [];

function startAll(): Promise<void> {
  const create = memberFactory(plan);
  return inParallel(membersOf(plan, Number(process.argv[3])), STARTING_MAX[plan.kind], async (number) => {
    const member = create(number);
    members.push(member);
    await member.start();
    await eventually(() => member.isReady, WAITING);
  });
}

function watchAll(): Promise<void> {
  return inParallel(members, STARTING_MAX[plan.kind], async (member) => {
    member.watch?.();
    await eventually(() => member.isReady, WAITING);
  });
}

function progress(change: number): Progress {
  const servers = SERVERS.map(() => 0);
  let [done, lostSessions] = [0, 0];
  for (const member of members) {
    if (member.change >= change && member.isReady) done++;
    if (member.server !== undefined) servers[member.server]!++;
    lostSessions += member.lostSessions;
  }
  return { done, lostSessions, servers };
}

process.on('message', (order: Order) => {
  if (order.kind === 'start') void startAll();
  if (order.kind === 'watch') void watchAll();
  if (order.kind === 'deploy')
    for (const [place, member] of members.entries()) if (place % order.waves === order.wave) void member.deploy();
  if (order.kind === 'report') process.send!(progress(order.change));
});
// The process group includes the real agents.
process.on('disconnect', () => process.kill(-process.pid, 'SIGKILL'));
