import { proxyFor } from './proxy-choice';

const PROXY = 'http://proxy.example:3128';
const asked = (address: string, isTls = false) => {
  const [, host, port] = /^\[?(.*?)\]?(?::(\d+))?$/.exec(address)!;
  return { isTls, host: host!, port: Number(port ?? (isTls ? 443 : 80)) };
};
const isProxied = (address: string, exceptions: string): boolean =>
  proxyFor(asked(address), { HTTP_PROXY: PROXY, NO_PROXY: exceptions }) !== undefined;

test('each protocol has a proxy of its own, with names in capital or small letters', () => {
  const environment = { HTTP_PROXY: 'one.example:1', https_proxy: 'https://two.example' };
  expect(proxyFor(asked('web'), environment)?.href).toBe('http://one.example:1/');
  expect(proxyFor(asked('web', true), environment)?.href).toBe('https://two.example/');
  expect(proxyFor(asked('web'), {})).toBeUndefined();
  expect(proxyFor(asked('web'), { HTTP_PROXY: 'http://[' })).toBeUndefined();
});

test('this machine is never asked through a proxy', () => {
  for (const host of ['localhost', '127.0.0.1', '127.8.8.8:80', '[::1]:8500', 'localhost:8500'])
    expect([host, isProxied(host, '')]).toEqual([host, false]);
  expect(isProxied('10.0.0.1', '')).toBe(true);
});

test.each([
  ['*', ['web.example', '10.0.0.1'], []],
  ['web.example', ['web.example', 'a.web.example', 'WEB.example:81'], ['aweb.example', 'example']],
  ['.web.example', ['a.web.example'], ['web.example']],
  ['*.web.example', ['a.web.example'], ['web.example']],
  ['a.example:81, b.example', ['a.example:81', 'b.example'], ['a.example', 'a.example:8']],
  ['10.0.0.0/8,fd00::/8', ['10.2.3.4', '[fd00::1]:80'], ['11.0.0.1', 'web.example']],
  ['10.0.0.1', ['10.0.0.1:8500'], ['10.0.0.2']],
  ['10.0.0.1:81,[fd00::1]:81,fd00::2', ['10.0.0.1:81', '[fd00::1]:81', '[fd00::2]:9'], ['10.0.0.1', '[fd00::1]:80']],
  ['łódź.example', ['xn--d-uga0v4h.example'], []],
  [' , :80, 10.0.0.0/99, x/y', [], ['web.example', '10.0.0.1']],
])('NO_PROXY=%s', (exceptions, direct, proxied) => {
  for (const address of direct) expect([address, isProxied(address, exceptions)]).toEqual([address, false]);
  for (const address of proxied) expect([address, isProxied(address, exceptions)]).toEqual([address, true]);
});
