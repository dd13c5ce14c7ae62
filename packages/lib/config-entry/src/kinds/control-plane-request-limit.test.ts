import { accepted, problemOf } from '../testing/problem';

const limit = (given: object) => ({ Kind: 'control-plane-request-limit', Name: 'all', ...given });

test('what is not given has no limit, and limits only count until they are enforced', () => {
  expect(accepted(limit({ read_rate: 2.5, KV: { WriteRate: 1 } }))).toMatchObject({
    entry: { Mode: 'permissive', ReadRate: 2.5, WriteRate: 0, KV: { ReadRate: 0, WriteRate: 1 }, ACL: null },
  });
});

test.each([
  [limit({ Mode: 'Enforcing', Source: 'token' }), undefined],
  [limit({ Name: '' }), 'Name is required'],
  [limit({ Mode: 'strict' }), 'Mode must be one of permissive, enforcing, disabled'],
  [limit({ Source: 'node' }), 'Source must be address or token'],
  [limit({ WriteRate: -1 }), 'WriteRate must not be negative'],
  [limit({ KV: { ReadRate: -1 } }), 'KV.ReadRate must not be negative'],
])('%j: %s', (entry, problem) => expect(problemOf(entry)).toBe(problem));
