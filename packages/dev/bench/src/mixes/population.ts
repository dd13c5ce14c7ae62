import { randomBytes, randomUUID } from 'node:crypto';
import { inParallel, type Api } from '../scale/api';
import { Dice, range } from './dice';
import type { Mix } from './mix';
import { DNS_TOKEN } from '../agents/cluster';

const KEYS_PER_PREFIX = 10;
const WRITERS = 8;

export const READ_POLICY = 'read-all';
const READ_RULES = ['service', 'node', 'agent'].map((kind) => `${kind}_prefix "" { policy = "read" }`).join('\n');

const rulesOf = (team: string): string => `${READ_RULES}
  key_prefix "${team}/" { policy = "write" }
  key_prefix "${team}/secrets/" { policy = "deny" }
  service_prefix "${team}-" { policy = "write" }
  session_prefix "" { policy = "write" }`;

export const teamOf = (number: number): string => `team-${number}`;

/** Chooses the objects of one request. A few of each kind are far more popular than the rest. */
export function namesOf(mix: Mix, teamNumber: number, dice: Dice): Record<string, string> {
  const team = teamOf(teamNumber);
  const [key, service] = [dice.popular(mix.keysPerTeam), `svc-${dice.popular(mix.services)}`];
  const prefix = `${team}/${Math.floor(key / KEYS_PER_PREFIX)}/`;
  return {
    ...{ team, prefix, key: `${prefix}${key % KEYS_PER_PREFIX}`, local: `${team}-local` },
    ...{ service, query: `near-${service}`, node: `node-${dice.popular(mix.nodes)}` },
  };
}

/** Writes the tokens, keys, services and prepared queries of a mix. Returns the teams' tokens. */
export async function populate(api: Api, mix: Mix): Promise<readonly string[]> {
  const dice = new Dice(mix.seed);
  const createToken = async (Name: string, Rules: string, SecretID: string): Promise<void> => {
    await api.write('PUT', '/acl/policy', { Name, Rules });
    await api.write('PUT', '/acl/token', { SecretID, Policies: [{ Name }] });
  };
  const tokens = range(mix.teams).map(() => randomUUID());
  await api.read('/acl/token/self');
  await createToken(READ_POLICY, READ_RULES, DNS_TOKEN);
  for (const [number, token] of tokens.entries()) await createToken(teamOf(number), rulesOf(teamOf(number)), token);
  await inParallel(keyBatches(mix, dice), WRITERS, (operations) => api.write('PUT', '/txn', operations));
  await inParallel(registrations(mix, dice), WRITERS, (body) => api.write('PUT', '/catalog/register', body));
  await inParallel(range(mix.services), WRITERS, (number) =>
    api.write('POST', '/query', { Name: `near-svc-${number}`, Service: { Service: `svc-${number}`, Near: '_agent' } }),
  );
  return tokens;
}

function keyBatches({ teams, keysPerTeam }: Mix, dice: Dice): object[] {
  const set = (Key: string): object => ({
    KV: { Verb: 'set', Key, Value: randomBytes(dice.between(20, 1_000)).toString('base64') },
  });
  return range(teams)
    .map(teamOf)
    .flatMap((team) => [
      [set(`${team}/setting`)],
      ...range(keysPerTeam / KEYS_PER_PREFIX).map((prefix) =>
        range(KEYS_PER_PREFIX).map((key) => set(`${team}/${prefix}/${key}`)),
      ),
    ]);
}

function registrations({ services, instancesMax, nodes }: Mix, dice: Dice): object[] {
  const all = range(nodes).map((node) => ({ Node: `node-${node}`, Address: `127.9.${node >> 8}.${node & 255}` }));
  const instancesOf = (name: string): object[] =>
    dice.some(all, dice.between(3, instancesMax)).map((node, at) => ({
      ...node,
      Service: { Service: name, Port: 80, Tags: [`v${at % 2}`], Meta: { zone: 'abc'[at % 3] } },
      Check: { CheckID: name, Name: 'up', Status: at % 10 === 9 ? 'critical' : 'passing', ServiceID: name },
    }));
  return [...all, ...range(services).flatMap((number) => instancesOf(`svc-${number}`))];
}
