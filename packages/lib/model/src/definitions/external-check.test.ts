import { catalogDefinitionProblem, externalDefinitionFrom } from './external-check';

test('a definition that another program reports on is not run', () => {
  for (const json of [{}, { TTL: 1e9 }, { SessionName: 's' }]) expect(externalDefinitionFrom(json)).toBeUndefined();
});

test('the interval has a default, and the timeout a limit', () => {
  expect(externalDefinitionFrom({ H2PING: 'db:1', Timeout: '1h', SessionName: 's' })).toMatchObject({
    ...{ h2ping: 'db:1', h2pingUseTls: false, intervalNs: 30e9, timeoutNs: 60e9 },
  });
});

test('the catalog refuses a definition only for members that Consul lacks', () => {
  expect(catalogDefinitionProblem({ ScriptArgs: ['true'], Interval: '-1s' })).toBeUndefined();
  expect(catalogDefinitionProblem({ HTTP: 'http://db/', ExpectedStatus: '401' })).toBeUndefined();
  expect(catalogDefinitionProblem({ HTTP: 'http://db/', ExpectedBody: '(' })).toContain('ExpectedBody is invalid');
  expect(catalogDefinitionProblem({ TTL: 1e9, StartPeriod: '1s' })).toContain('servers run only');
});
