import { Controller, Get, Module } from '@nestjs/common';
import type { ServiceBalancer } from '@tribune/client';
import { eventually } from '@tribune/testkit';
import { InjectService, TribuneModule } from '../src';
import { Applications } from './applications';

const applications = new Applications();
beforeAll(() => applications.startAgent());
afterAll(async () => {
  await applications.closeAll();
  await applications.agent.stop();
});

test('applications register in their own namespaces, and call a service of another', async () => {
  const { address } = applications.agent;
  const put = (path, body) => fetch(address + path, { method: 'PUT', body: JSON.stringify(body) });
  await eventually('the leader knows its server from gossip', async () =>
    (await (await fetch(`${address}/v1/health/state/any`)).text()).includes('serfHealth'),
  );
  expect((await put('/v1/operator/tenancy', { Enabled: true })).status).toBe(200);

  for (const namespace of ['billing', 'shop']) {
    await put('/v1/namespace', { Name: namespace });
    @Controller()
    class Api {
      constructor(@InjectService('api', { namespace: 'billing' }) private readonly billing: ServiceBalancer) {}
      @Get('own')
      own() {
        return namespace;
      }
      @Get()
      async call() {
        return `${namespace} calls ${await (await this.billing.fetch('/own')).text()}`;
      }
    }
    const register = { name: 'api', drainMs: 0 };
    @Module({ imports: [TribuneModule.forRoot({ client: { address, namespace }, register })], controllers: [Api] })
    class App {}
    await applications.start(App);
  }

  const shop = applications.tribune.services.balance('api', { namespace: 'shop' });
  await eventually('shop calls billing', async () => (await (await shop.fetch('/')).text()) === 'shop calls billing');
  shop.close();
  expect(await applications.tribune.services.instances('api')).toEqual([]);
});
