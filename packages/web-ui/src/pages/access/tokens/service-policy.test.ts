jest.mock('../../../api/request', () => ({}));
import { parseRules } from '../../../../../lib/acl/src/rules/parse-rules';
import { policyName, serviceRules } from './service-policy';

test('the rules let a token read one service with its nodes', () => {
  expect(parseRules(serviceRules('a "b"', 'read'))).toMatchObject([
    { resource: 'node', name: '', isPrefix: true, access: 'read' },
    { resource: 'service', name: 'a "b"', isPrefix: false, access: 'read' },
  ]);
  expect(policyName('web.v2/a', 'write')).toBe('write-service-web-v2-a');
});
