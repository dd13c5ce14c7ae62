import { ACL_KINDS, serverTokenCommand, tokenEntry } from '@tribune/acl';
import type { Caller } from '@tribune/pipeline';
import { silentLogger, systemClock } from '@tribune/platform';
import type { ReadTables } from '@tribune/state-store';
import { LocalState, SimClock } from '@tribune/testkit';
import { LoginService } from './login.service';

test('the tokens of a deleted auth method are removed a few at a time', async () => {
  const state = new LocalState(new SimClock());
  state.apply(serverTokenCommand('servers'));
  for (let i = 0; i < 1_000; i++) {
    const token = { AccessorID: `a${i}`, SecretID: `s${i}`, Description: '', Local: true, CreateTime: '' };
    state.apply({ type: 'entry-set', ...tokenEntry({ ...token, AuthMethod: i < 900 ? 'gone' : 'kept' }) });
  }
  let [running, most] = [0, 0];
  const writes = {
    async write(kind: string, plan: () => { readonly name: string }) {
      most = Math.max(most, ++running);
      await new Promise(setImmediate);
      state.apply({ type: 'entry-delete', kind, ...plan() });
      running--;
    },
  };
  const fence = {
    read: async (_: object, __: boolean, query: (tables: ReadTables) => unknown) => ({
      value: query(state.view.tables),
    }),
  };
  const caller = { as: (token: string) => ({ token }) } as unknown as Caller;
  const parts = [
    fence,
    writes,
    undefined,
    undefined,
    systemClock,
    silentLogger,
    { datacenter: 'dc1' },
    { isHere: true },
  ];
  await new LoginService(...(parts as unknown as ConstructorParameters<typeof LoginService>)).forgetMethod(
    caller,
    'gone',
  );
  expect(state.view.tables.entries.ofKind(ACL_KINDS.token)).toHaveLength(100);
  expect(most).toBeLessThanOrEqual(256);
});
