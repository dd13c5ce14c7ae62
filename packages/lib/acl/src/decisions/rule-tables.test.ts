import { DEFAULT_TENANT } from '@tribune/tenancy';
import { parseRules } from '../rules/parse-rules';
import { layersIn } from './layers';
import { rulesFor } from './rule-tables';

const policy = (id: string, services: readonly string[]) => ({
  id,
  name: id,
  rules: parseRules(services.map((name) => `service "${name}" { policy = "write" }`).join('\n')),
});
const long = policy(
  'long',
  Array.from({ length: 100 }, (_, at) => `shared-${at}`),
);
const [web, api] = ['web', 'api'].map((name) => layersIn(DEFAULT_TENANT, [long, policy(name, [name])]));

test('all tokens share one table for the resources about which they have no rule', () => {
  expect(rulesFor('key', web)).toBe(rulesFor('node', api));
  expect(rulesFor('key', web).isEmpty).toBe(true);
});

test('tokens with rules of their own share those of a long policy', () => {
  const [ofWeb, ofApi] = [rulesFor('intention', web), rulesFor('intention', api)];
  expect(ofWeb.find('shared-7')).toMatchObject({ access: 'read' });
  expect(ofApi.find('shared-7')).toBe(ofWeb.find('shared-7'));
  expect([ofWeb.find('web')?.access, ofApi.find('web')]).toEqual(['read', undefined]);
});
