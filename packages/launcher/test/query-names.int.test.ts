import { Resolver } from 'node:dns/promises';
import { ComposedAgent } from '../src/testing/composed-agent';

test('the name above a prepared query with a dot exists, for resolvers that ask label by label', async () => {
  const own = new ComposedAgent('', '-dev');
  try {
    await own.agent.start();
    const { http, dns } = own.agent.listening();
    const body = JSON.stringify({ Name: 'primary.db', Service: { Service: 'consul' } });
    expect((await fetch(`http://127.0.0.1:${http}/v1/query`, { method: 'POST', body })).status).toBe(200);
    const resolver = new Resolver();
    resolver.setServers([`127.0.0.1:${dns}`]);
    await expect(resolver.resolve4('DB.query.consul')).rejects.toMatchObject({ code: 'ENODATA' });
    await expect(resolver.resolve4('b.query.consul')).rejects.toMatchObject({ code: 'ENOTFOUND' });
  } finally {
    await own.stop();
  }
});
