import { ANONYMOUS_ACCESSOR } from '@tribune/acl';
import { RequestTokens } from './request-tokens';

test.each([
  ['a known token', 'an-accessor', true],
  ['the anonymous token', ANONYMOUS_ACCESSOR, false],
  ['a secret that no server has confirmed', '', false],
])('whether %s is valid', async (_what, accessor, isValid) => {
  const tokens = new RequestTokens({ isEnabled: true, resolve: async () => ({ accessor }) }, () => '');
  expect(await tokens.hasValid({ 'x-consul-token': 'secret' }, '')).toBe(isValid);
});
