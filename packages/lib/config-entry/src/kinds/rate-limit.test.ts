import { accepted, problemOf } from '../testing/problem';

const limit = (Config: object | undefined, Name = 'global') => ({ Kind: 'rate-limit', Name, Config });

test('rates are null while they are not given', () => {
  expect(accepted(limit({ readRate: 2.5 }))).toMatchObject({
    entry: { config: { ReadRate: 2.5, WriteRate: null, priority: false } },
  });
});

test.each([
  [limit({ ReadRate: 0, ExcludeEndpoints: ['Status.Leader'] }), undefined],
  [limit({}, 'web'), "Name for rate-limit config entry must be 'global'"],
  [limit(undefined), 'Config is required for rate-limit config entry'],
  [limit({ WriteRate: -1 }), 'writeRate must be non-negative, got -1.000000'],
  [limit({ excludeEndpoints: ['a', ''] }), 'excludeEndpoints[1] cannot be empty'],
])('%j: %s', (entry, problem) => expect(problemOf(entry)).toBe(problem));
