import { StateMachine } from '@tribune/state-store';
import { SimClock } from '@tribune/testkit';
import { ConfigurationChanges } from './configuration-changes';

const STORED = { cluster_id: 'of Consul', RootPKIPath: 'of the former provider' };

test.each([
  [{ LeafCertTLL: '2h' }, '"LeafCertTLL" is no setting of a certificate authority'],
  [{ leaf_cert_ttl: '2h' }, '"leaf_cert_ttl" is no setting of a certificate authority'],
  [{ RootPKIPath: 'other' }, '"RootPKIPath" belongs to the provider vault, but the provider is consul'],
  [{ leafcertttl: '2h', RotationPeriod: '2160h', Address: '' }, 'it is written'],
  [{ ...STORED, LeafCertTTL: '2h' }, 'it is written'],
])('a change to %j ends with: %s', async (config, outcome) => {
  const changes = new ConfigurationChanges(
    { initial: { provider: 'consul', config: STORED, generation: 0 }, datacenter: 'dc1', isSecondary: false },
    { view: new StateMachine().view, clock: new SimClock(), ask: () => Promise.reject(new Error('it is written')) },
  );
  await expect(changes.change({ provider: 'consul', config, modifyIndex: 0 })).rejects.toThrow(outcome);
});
