import { CERTIFICATE_ROOT, type CertificateRoot } from '@tribune/model';
import { entries } from '@tribune/state-store';
import { LocalState, SimClock } from '@tribune/testkit';
import { formerRootCommands } from './former-roots';

const HOUR_MS = 3_600_000;

test('a root that only this datacenter has is deleted when its certificates have expired', () => {
  const state = new LocalState(new SimClock());
  const set = (name: string, root: Partial<CertificateRoot>): void =>
    void state.apply({ type: 'entry-set', kind: CERTIFICATE_ROOT, name, value: JSON.stringify(root) });
  set('active', { isActive: true });
  set('of the primary', { isActive: false, rotatedOutAt: '2020-01-01T00:00:00Z' });
  set('own', { isActive: false });
  const rows = () => entries(state.view.tables, CERTIFICATE_ROOT).value;
  const pass = (hours: number): void => {
    for (const command of formerRootCommands(rows(), { nowMs: hours * HOUR_MS, leafTtlMs: HOUR_MS }))
      state.apply(command);
  };
  pass(1);
  pass(3);
  expect(rows().map(({ name }) => name)).toEqual(['active', 'of the primary', 'own']);
  pass(4);
  expect(rows().map(({ name }) => name)).toEqual(['active', 'of the primary']);
  state.stop();
});
