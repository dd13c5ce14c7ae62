import { TOKENS, withCluster } from '../outside-jest';

/** Moves the client agent to the partition `eu`, and restores a snapshot from before tenancy. `meanwhile` runs before the newer one is restored. */
const acrossRestores = (meanwhile) =>
  withCluster(
    {
      seed: 1,
      servers: 1,
      clientAgents: 1,
      hasAcls: false,
      settings: {
        leave_on_terminate: true,
        acl: {
          enabled: true,
          default_policy: 'deny',
          tokens: { initial_management: TOKENS.operator, agent: TOKENS.operator },
        },
      },
    },
    async (cluster) => {
      const [server, client] = cluster.agents;
      const asOperator = { path: '/snapshot', token: TOKENS.operator };
      const save = async () =>
        Buffer.from((await cluster.clients.http(server, { ...asOperator, encoding: 'latin1' })).text, 'latin1');
      const restore = async (body) =>
        expect(
          (await cluster.clients.http(server, { ...asOperator, path: '/snapshot?acls', method: 'PUT', body })).status,
        ).toBe(200);
      const isInPartition = async () =>
        (await cluster.ask(client, 'GET /agent/self')).text.includes('"Partition":"eu"') &&
        (await cluster.ask(client, 'GET /health/node/client-1?partition=eu')).text.includes('passing');

      await client.stop();
      const plain = await save();
      await cluster.json(server, 'PUT /operator/tenancy', { Enabled: true });
      await cluster.json(server, 'PUT /partition/eu', {});
      const identity = { NodeIdentities: [{ NodeName: client.name, Datacenter: 'dc1' }] };
      const { SecretID: agent } = await cluster.json(server, 'PUT /acl/token?partition=eu', identity);
      const acl = { ...client.settings.acl, tokens: { agent } };
      client.settings = { ...client.settings, partition: 'eu', acl };
      client.start();
      await cluster.until('the agent is in its partition', isInPartition);
      const withTenants = await save();

      await restore(plain);
      await meanwhile(client, cluster);
      await restore(withTenants);
      await cluster.until('the agent is in its partition again', isInPartition);
    },
  );

test('a running agent stays in its partition while a restore has disabled tenancy', () =>
  acrossRestores(async (client, { timeline }) => {
    await timeline.sleep(120_000);
    expect(client.hasPrinted(/stays in its partition/)).toBe(true);
    expect(client.hasPrinted(/has no effect/)).toBe(false);
  }));

test('an agent that starts meanwhile, and gets no certificate for default, returns to its partition', () =>
  acrossRestores(async (client, { timeline }) => {
    await client.stop();
    client.start();
    await timeline.sleep(5_000);
    expect(client.hasPrinted(/has no effect/)).toBe(true);
  }));
