import { createAuthorizer } from '../decisions/create-authorizer';
import { parseRules } from '../rules/parse-rules';
import { missingFor } from './missing-permission';

const rulesOf = (text: string, defaultPolicy = 'deny') =>
  createAuthorizer([{ id: 'p', name: 'p', rules: parseRules(text) }], { defaultPolicy, enableKeyListPolicy: false });
const [read, deny] = ['read', 'deny'].map((policy) => (rule: string) => `${rule} { policy = "${policy}" }\n`);

test.each([
  ['', 'deny', 'service:read; all'],
  [read('service "web"'), 'deny', 'node:read; all'],
  [read('service "web"') + read('node "a"'), 'deny', 'node:read'],
  [read('service "web"') + read('node_prefix ""'), 'deny', undefined],
  [deny('node "a"'), 'allow', 'node:read'],
  [deny('service "db"'), 'allow', undefined],
])('the instances of web with %j and default %s lack %s', (text, defaultPolicy, missing) => {
  expect(missingFor.instances(rulesOf(text, defaultPolicy), 'web')).toBe(missing);
});

test.each([
  [read('key_prefix "app"'), 'deny', undefined],
  [read('key_prefix "app/a"'), 'deny', 'key:read'],
  [read('key_prefix "app/"') + deny('key "app/secret"'), 'deny', 'key:read'],
  [deny('key_prefix "app/secret/"'), 'allow', 'key:read'],
  [deny('key_prefix "apple"'), 'allow', undefined],
])('the keys below app/ with %j and default %s lack %s', (text, defaultPolicy, missing) => {
  expect(missingFor.keys(rulesOf(text, defaultPolicy), 'app/')).toBe(missing);
});
