import { silentLogger, systemClock } from '@tribune/platform';
import { qualify } from '@tribune/tenancy';
import { FormerTenants, type FormerTenantsCollaborators } from './former-tenants';

const NAME = qualify({ partition: 'default', namespace: 'shop' }, 'web');

/** Returns whether a registration counts as confirmed, if the feed does this while the servers confirm the fence. */
function isConfirmedWith(meanwhile: (view: { disconnectedMs: number }) => void): Promise<boolean> {
  const view = {
    disconnectedMs: 0,
    tables: { entries: { get: () => undefined } },
    withTopics: (_topics: unknown, read: () => unknown) => read(),
    atLeast: () => undefined,
    park: () => () => undefined,
  };
  const readFence = () => Promise.resolve({ kind: 'confirmed', revision: 1 }).finally(() => meanwhile(view));
  const tenants = new FormerTenants({
    ...{ view, state: { readFence }, clock: systemClock, logger: silentLogger },
    ...{ local: { services: () => [], checks: () => [] }, store: { remove: () => Promise.resolve() } },
  } as unknown as FormerTenantsCollaborators);
  return tenants.register(NAME, (isConfirmed) => Promise.resolve(isConfirmed)).finally(() => tenants.stop());
}

test('a view without its feed confirms no tenant, because it may be that of a former cluster', async () => {
  expect(await isConfirmedWith(() => undefined)).toBe(true);
  expect(await isConfirmedWith((view) => (view.disconnectedMs = 1))).toBe(false);
});
