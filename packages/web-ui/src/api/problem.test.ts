import { missingPermission, problemIn } from './problem';

test('the permission that was missing', () => {
  const message = `Permission denied: token with AccessorID '6f2c' lacks permission 'key:read' on "secrets/a b"`;
  expect(missingPermission(message)).toEqual({ resource: 'key', access: 'read', name: 'secrets/a b' });
  const whole = "Permission denied: token with AccessorID '6f2c' lacks permission 'operator:read'";
  expect(missingPermission(whole)).toEqual({ resource: 'operator', access: 'read', name: '' });
  expect(missingPermission('rpc error')).toBeUndefined();
});

test.each([
  [403, 'unknown-token', 'ACL not found', 'token'],
  [403, 'not-found', 'token does not exist: ACL not found', 'missing'],
  [404, undefined, 'policy not found in namespace default: ACL not found', 'missing'],
  [403, undefined, 'Permission denied', 'denied'],
  [409, undefined, 'No', 'conflict'],
  [500, 'no-leader', 'No cluster leader', 'failed'],
  [429, undefined, 'the token has expired its rate', 'failed'],
])('%i with the code %s and the text "%s" is %s', async (status, code, message, kind) => {
  const response = new Response(message, { status, headers: code ? { 'X-Tribune-Error': code } : {} });
  expect(await problemIn(response, 'GET /')).toEqual({ kind, code, message, status, request: 'GET /' });
});

test.each([
  [403, 'ACL not found', 'unknown-token'],
  [500, 'No cluster leader', 'no-leader'],
])('%i with the text "%s" from a server of an earlier release has the code %s', async (status, message, code) => {
  expect((await problemIn(new Response(message, { status }), '')).code).toBe(code);
});

test('the error page of a proxy is not shown as a message', async () => {
  const head = { status: 503, statusText: 'Service Unavailable', headers: { 'Content-Type': 'text/html' } };
  expect((await problemIn(new Response('<html>', head), '')).message).toBe('503 Service Unavailable');
});
