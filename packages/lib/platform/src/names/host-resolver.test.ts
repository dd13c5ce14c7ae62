import { HostResolver } from './host-resolver';
import { readResolverFiles } from './resolver-files';

const failure = (code) => Promise.reject(Object.assign(new Error(code), { code }));

function resolverOf(etc, zone = {}) {
  const asked = [];
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs };
  const answer = (type) => (name) => {
    asked.push(`${type} ${name}`);
    return zone[`${type} ${name}`] ? zone[`${type} ${name}`]() : failure('ENOTFOUND');
  };
  const resolver = new HostResolver({
    clock,
    readFiles: () => readResolverFiles((path) => etc[path.slice('/etc/'.length)] ?? ''),
    nameServers: () => ({ resolve4: answer('A'), resolve6: answer('AAAA') }),
    askSystem: answer('system'),
  });
  return { resolve: (name) => resolver.resolve(name), asked, clock };
}

test('names of /etc/hosts need no server, and a change of the file counts after five seconds', async () => {
  const etc = { hosts: '10.0.0.1 Web web.lan # old\nfd00::1 web\nnonsense web' };
  const { resolve, asked, clock } = resolverOf(etc);
  expect(await resolve('WEB.')).toEqual(['10.0.0.1', 'fd00::1']);
  expect(await resolve('localhost')).toEqual(['127.0.0.1']);
  etc.hosts = '10.0.0.2 web';
  clock.nowMs = 5000;
  expect(await resolve('web')).toEqual(['10.0.0.2']);
  expect(asked).toEqual([]);
});

test.each([
  ['db', ['db.a.lan.', 'db.b.lan.', 'db.']],
  ['db.x.y', ['db.x.y.', 'db.x.y.a.lan.', 'db.x.y.b.lan.']],
  ['db.', ['db.']],
])('%s is searched as resolv.conf says', async (name, order) => {
  const { resolve, asked } = resolverOf({ 'resolv.conf': 'domain old\nsearch a.lan b.lan.\noptions rotate ndots:2' });
  await expect(resolve(name)).rejects.toMatchObject({ code: 'ENOTFOUND', hostname: name });
  expect(asked.filter((one) => one.startsWith('A '))).toEqual(order.map((one) => `A ${one}`));
});

test('a name without an answer delays no other, and is asked once however many wait for it', async () => {
  const zone = { 'A silent.': () => new Promise(() => undefined), 'AAAA six.': async () => ['fd00::6'] };
  const { resolve, asked } = resolverOf({}, zone);
  for (let count = 0; count < 100; count++) void resolve('silent');
  expect(await resolve('six')).toEqual(['fd00::6']);
  expect(asked.filter((one) => one === 'A silent.')).toHaveLength(1);
});

test('other modules of nsswitch.conf are asked last, but not behind a silent server', async () => {
  const etc = { 'nsswitch.conf': 'hosts: files mdns4_minimal [NOTFOUND=return] dns' };
  const zone = { 'system printer.local': async () => ['10.0.0.9'], 'A far.': () => failure('ETIMEOUT') };
  const { resolve, asked } = resolverOf(etc, zone);
  expect(await resolve('printer.local')).toEqual(['10.0.0.9']);
  await expect(resolve('far')).rejects.toMatchObject({ code: 'EAI_AGAIN' });
  expect(asked).not.toContain('system far');
});
