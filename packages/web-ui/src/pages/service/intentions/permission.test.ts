import { pathProblem, NEW_PATH_RULE, pathRuleOf, permissionOf, permissionText } from './permission';

const Header = [{ Name: 'x-role', Exact: 'staff' }];
const JWT = { Providers: [{ Name: 'okta' }] };

test.each([
  [{ Action: 'deny', HTTP: { PathPrefix: '/admin' } }, 'deny /admin*'],
  [{ Action: 'allow', HTTP: { PathExact: '/health', Methods: ['GET', 'HEAD'] } }, 'allow GET|HEAD /health'],
  [{ Action: 'allow', HTTP: { PathRegex: '/v[12]/.*' } }, 'allow ~/v[12]/.*'],
  [{ Action: 'allow', HTTP: { Header }, JWT }, 'allow depending on the header x-role and a JWT'],
])('%j passes through the form unchanged, and reads %j', (permission, text) => {
  expect(permissionOf(pathRuleOf(permission))).toEqual(permission);
  expect(permissionText(permission)).toBe(text);
});

test('another kind of match replaces the former one', () => {
  const rule = { ...pathRuleOf({ Action: 'deny', HTTP: { PathPrefix: '/a', Header } }), match: 'PathExact' };
  expect(permissionOf(rule)).toEqual({ Action: 'deny', HTTP: { PathExact: '/a', Header } });
});

test('methods are typed in any case', () =>
  expect(permissionOf({ ...NEW_PATH_RULE, methods: 'get, put' }).HTTP).toEqual({ Methods: ['GET', 'PUT'] }));

test.each([
  ['PathPrefix', 'admin', true],
  ['PathExact', ' /admin', false],
  ['PathPrefix', '', false],
  ['PathRegex', '.*admin', false],
])('the form objects to the %s "%s": %s', (match, path, objects) => {
  expect(pathProblem({ match, path }) !== undefined).toBe(objects);
});
