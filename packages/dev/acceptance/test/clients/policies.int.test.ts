import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type AgentProcess, eventually, ProcessCluster, TOKENS, UNVARIED } from '@tribune/testkit';
import { describeClient } from '../../src/client-program';
import { ManualBlocks, paste } from '../../src/manual-blocks';
import { consulTemplate } from './token-users/consul-template';
import { nestjs, nestjsOverGrpc } from './token-users/nestjs';
import { patroni } from './token-users/patroni';
import { prometheus } from './token-users/prometheus';
import { blockAfter, nextNumber, OPERATOR, type Running, type TokenUser } from './token-users/token-user';
import { traefik } from './token-users/traefik';

const USERS = { patroni, traefik, consulTemplate, prometheus, nestjs, nestjsOverGrpc };
const [CREATE, CLONE, DELETE] = new ManualBlocks().of('policies') as [string, string, string];

let cluster: ProcessCluster;
beforeAll(async () => {
  // The client agents get other names than those for which the cluster would create tokens.
  cluster = await ProcessCluster.start({
    ...{ ...UNVARIED, hasTenants: false, clientAgents: 0, tokens: { agent: TOKENS.operator } },
    settings: { external_checks: { allowed_networks: ['127.0.0.0/8'] } },
  });
});
afterAll(() => cluster.dispose());

for (const [title, user] of Object.entries(USERS)) describeClient(title, user.needs, () => testsOf(user));

function testsOf(user: TokenUser): void {
  const printed = blockAfter('policies', `\n## ${user.heading}\n`);
  const rules = (user.adapt?.(printed) ?? printed).trim().split('\n');
  const subjectOf = (rule: string): string => rule.split('{')[0]!.trim();
  let agent: AgentProcess;
  let folder: string;
  let program: Running | undefined;

  const asOperator = (script: string): string =>
    paste(agent, `cd ${folder}; export CONSUL_HTTP_TOKEN=${TOKENS.operator}\n${script}`);

  async function startWith(policy: readonly string[]): Promise<Running> {
    folder = mkdtempSync(join(agent.folder, 'program-'));
    writeFileSync(join(folder, 'shop.hcl'), policy.join('\n'));
    asOperator(CREATE.replaceAll('name shop', `name shop-${nextNumber()}`));
    return (program = await user.start({ agent, folder, tokenFile: join(folder, 'shop.token') }));
  }

  const works = (running: Running): Promise<void> =>
    running.works().catch(async (error: Error) => {
      throw new Error(`${error.message}\n${(await running.report()).slice(-4000)}`, { cause: error });
    });

  beforeAll(async () => {
    agent = await cluster.addClientAgent({ node_name: user.node });
    await agent.start().ready();
    await agent.http.until(`/v1/catalog/node/${user.node}`, (node) => node !== null, OPERATOR);
  });
  afterEach(() => program?.stop());
  afterAll(async () => {
    await agent.http.put('/v1/agent/leave', '', OPERATOR);
    await agent.process.ended;
  });

  test('works with its policy, also during and after the rotation of its token', async () => {
    const running = await startWith(rules);
    await works(running);
    const secret = readFileSync(join(folder, 'shop.token'), 'utf8').trim();
    const old = asOperator(`${CLONE}echo "$old"`).trim();
    await running.takeToken();
    await works(running);
    asOperator(`old=${old}\n${DELETE}`);
    const { status } = await agent.http.send('GET', '/v1/acl/token/self', undefined, { 'X-Consul-Token': secret });
    expect(status).toBe(403);
    await works(running);
    await sleep(user.expiryMs ?? 0);
    await works(running);
  });

  test.each(Object.entries(user.symptoms))('needs the rule for %s', async (subject, symptom) => {
    const others = rules.filter((rule) => subjectOf(rule) !== subject);
    expect(others).toHaveLength(rules.length - 1);
    const running = await startWith(others);
    let report = '';
    const details = (): string => report.slice(-4000);
    await eventually(String(symptom), async () => symptom.test((report = await running.report())), { details });
  });

  if (!user.adapt) test('has no other rule', () => expect(rules.map(subjectOf)).toEqual(Object.keys(user.symptoms)));
}
