import { parseRules } from '../rules/parse-rules';
import { tablesOf } from './rule-tables';

test('all tokens share one table for the resources about which they have no rule', () => {
  const [web, api] = ['web', 'api'].map((name) =>
    tablesOf([{ id: name, name, rules: parseRules(`service "${name}" { policy = "write" }`) }]),
  );
  expect(Object.keys(web).filter((resource) => web[resource] !== api[resource])).toEqual(['intention', 'service']);
  expect([web.key.isEmpty, web.service.find('web').access, api.service.find('web')]).toEqual([
    true,
    'write',
    undefined,
  ]);
});
