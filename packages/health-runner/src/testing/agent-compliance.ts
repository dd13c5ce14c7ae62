import { EMPTY_CHECK_DEFINITION, type CheckDefinition } from '@tribune/model';
import type { AgentApi } from '@tribune/protocol';
import { inDefaultTenant } from '@tribune/tenancy';
import { service } from './runner-fixture';

/** An agent named n1 without registrations, with scripts enabled, and its catalog. */
export interface AgentUnderTest {
  readonly api: AgentApi;
  catalogServices(): readonly string[];
}

const WEB = service({
  id: 'w1',
  name: 'web',
  tags: ['a'],
  port: 80,
  address: '10.0.0.9',
  meta: { k: 'v' },
  weights: { passing: 3, warning: 2 },
  enable_tag_override: true,
  proxy: { destination_service_name: 'x', config: { big: 3304740253564472344n } },
  checks: [
    { ttl: '10s', header: { a: ['1', '2'] }, failuresbeforecritical: 3, deregister_critical_service_after: '1h' },
    { args: ['true', '-x'], interval: '1h', timeout: '1s' },
  ],
  connect: { sidecar_service: { port: 7000 } },
});
const own = { address: '10.0.0.9', port: 80 };
const check = (given: Partial<CheckDefinition>): CheckDefinition => ({ ...EMPTY_CHECK_DEFINITION, ...given });
const forever = new AbortController().signal;

/** The contract of every implementation of {@link AgentApi}: the object itself, and the gRPC client. */
export function agentApiCompliance(binding: string, current: () => AgentUnderTest): void {
  describe(`AgentApi ${binding}`, () => {
    test('a definition keeps every field', async () => {
      const { api } = current();
      expect(await api.registerService(WEB, { replaceExistingChecks: true })).toEqual({ ok: true });
      const [web, sidecar] = await api.services();
      expect(web).toEqual({
        service: {
          ...WEB.service,
          taggedAddresses: { lan_ipv4: own, wan_ipv4: own },
          createIndex: 0,
          modifyIndex: 0,
        },
        fromFile: false,
      });
      expect(sidecar!.service).toMatchObject({ id: 'w1-sidecar-proxy', kind: 'connect-proxy', port: 7000 });
      const checks = (await api.checks()).map(({ checkId, type, serviceTags }) => [checkId, type, serviceTags]);
      expect(checks.slice(0, 2)).toEqual([
        ['service:w1:1', 'ttl', ['a']],
        ['service:w1:2', 'script', ['a']],
      ]);
    });

    test('services and checks are found by their IDs in any letter case', async () => {
      const { api } = current();
      for (const id of ['Ab', 'aB', 'AB', 'other'])
        await api.registerService(service({ id, name: 'web', check: { ttl: '1h' } }), { replaceExistingChecks: false });
      await api.deregisterService(inDefaultTenant('AB'));
      expect((await api.services(['ab', 'AB'])).map(({ service: { id } }) => id)).toEqual(['Ab', 'aB']);
      expect((await api.checks(['service:ab'])).map(({ serviceId }) => serviceId)).toEqual(['Ab', 'aB']);
    });

    test('the node has its id, name and address', async () => {
      expect(await current().api.node()).toMatchObject({ node: 'n1', meta: { 'consul-network-segment': '' } });
    });

    test("refusals have their kind and Consul's error message", async () => {
      const { api } = current();
      expect(await api.updateTtl('nope', 'passing', '')).toEqual({
        ok: false,
        kind: 'notFound',
        reason: 'Unknown check ID "nope". Ensure that the check ID is passed, not the check name.',
      });
      expect(await api.serviceMaintenance(inDefaultTenant('nope'), true, '')).toMatchObject({
        ok: false,
        kind: 'notFound',
      });
      expect(await api.registerCheck(check({ name: 'c', osService: 'x' }))).toMatchObject({
        ok: false,
        kind: 'invalid',
      });
    });

    test('registrations, updates, maintenance and reloads are synced to the catalog', async () => {
      const { api, catalogServices } = current();
      await api.registerService(service({ name: 'web' }), { replaceExistingChecks: false });
      expect(await api.registerCheck(check({ name: 'c', ttlNs: 1e9 }))).toEqual({ ok: true });
      await api.updateTtl('c', 'warning', 'hm');
      await api.nodeMaintenance(true, 'why');
      const checks = (await api.checks()).map(({ checkId, status }) => `${checkId} ${status}`);
      expect(checks).toEqual(['c warning', '_node_maintenance critical']);
      await api.deregisterCheck(inDefaultTenant('c'));
      await api.deregisterService(inDefaultTenant('web'));
      await api.registerService(service({ name: 'db' }), { replaceExistingChecks: false });
      expect(await api.syncNow()).toEqual({ ok: true });
      expect(catalogServices()).toEqual(['db']);
    });

    test('a change ends waiting requests, and an aborted one ends at once', async () => {
      const { api } = current();
      const version = await api.changed(0, forever);
      const next = api.changed(version, forever);
      const abort = new AbortController();
      const abandoned = api.changed(version, abort.signal);
      abort.abort();
      expect(await abandoned).toBe(version);
      await api.registerService(service({ name: 'web' }), { replaceExistingChecks: false });
      expect(await next).toBeGreaterThan(version);
    });
  });
}
