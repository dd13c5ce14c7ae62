import { eventually } from '@tribune/testkit';
import { allows, anonymous, headersOf, type Caller } from '../fixture/callers';
import type { Subject } from '../fixture/subject';
import type { World } from '../fixture/world';
import { queryDns, queryDnsOverGrpc, type DnsQuery } from '../transports/dns';
import type { Agent, Response } from '../transports/messages';
import { checkNoLeak, who } from './permissions';
import { isSelected, type Report } from './report';

type NamedQuery = DnsQuery & { readonly kind: string };

function queriesAbout({ name, naming }: Subject): readonly NamedQuery[] {
  const labels = naming.partition === undefined ? '' : `.${naming.namespace}.ns.${naming.partition}.ap`;
  return [
    ...['service', 'connect', 'ingress'].map((kind) => ({
      kind,
      name: `${name}.${kind}${labels}.consul`,
      type: 'SRV' as const,
    })),
    { kind: 'node', name: `${name}.node.consul`, type: 'TXT' },
    { kind: 'query', name: `${name}.query.consul`, type: 'SRV' },
  ];
}

/** Only gRPC carries a token. UDP and TCP use the agent's own, and must agree with gRPC for that one. */
async function responsesOf(
  { grpc, dns }: World,
  agent: Agent,
  caller: Caller,
  query: DnsQuery,
): Promise<readonly Response[]> {
  const responses: Response[] = [];
  for (const protocol of caller === dns ? (['UDP', 'UDP', 'TCP'] as const) : [])
    responses.push(await queryDns(agent, query, protocol));
  for (let round = 0; round < 2; round++) responses.push(await queryDnsOverGrpc(grpc, agent, headersOf(caller), query));
  return responses;
}

/** The agents are in the default partition, to which no other one exports a service. */
const finds = (caller: Caller, subject: Subject): boolean =>
  subject.tenant.partition === 'default' &&
  allows(caller, 'service:read', subject) &&
  allows(caller, 'node:read', subject);

/** DNS follows the catalog with a delay. */
async function caughtUp({ cluster, dns }: World, subject: Subject): Promise<void> {
  const [query] = queriesAbout(subject) as [NamedQuery];
  for (const agent of finds(dns, subject) ? cluster.agents : [])
    await eventually(
      `the ${agent.role} resolves ${query.name}`,
      async () => (await queryDns(agent, query, 'TCP')).body !== '',
    );
}

/** Resolves the names of existing subjects at every agent, with the agents' own token and with each caller's. A query without a token uses the former. */
export async function checkDns(
  world: World,
  report: Report,
  callers: readonly Caller[],
  subjects: readonly Subject[],
): Promise<void> {
  for (const subject of isSelected('DNS') ? subjects : []) {
    await caughtUp(world, subject);
    for (const caller of [...callers.filter((one) => one !== anonymous), world.dns])
      await Promise.all(queriesAbout(subject).map((query) => compare(world, report, caller, subject, query)));
  }
}

async function compare(
  world: World,
  report: Report,
  caller: Caller,
  subject: Subject,
  query: NamedQuery,
): Promise<void> {
  const cell = { operation: `DNS ${query.kind}`, caller, subject };
  const all = (await Promise.all(world.cluster.agents.map((agent) => responsesOf(world, agent, caller, query)))).flat();
  const [reference] = all as [Response];
  for (const response of all) checkNoLeak(report, world.secrets, cell, response);
  for (const other of all.filter(({ status, body }) => status !== reference.status || body !== reference.body))
    report.add(cell.operation, 'the response depends on the path', who(cell), reference, other);
  if (query.kind === 'service' && (reference.status === 200) !== finds(caller, subject))
    report.add(cell.operation, 'the response does not follow the permissions', who(cell), reference);
}
