import { X509Certificate } from 'node:crypto';
import { chdir, cwd } from 'node:process';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../run';
import { FakeTerminal } from '../../../test/fake-terminal';

const before = cwd();
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'tribune-tls-'));
  chdir(folder);
});
afterEach(() => {
  chdir(before);
  rmSync(folder, { recursive: true });
});

async function tls(line: string) {
  const terminal = new FakeTerminal();
  const code = await run(['tls', ...line.split(' ')], terminal);
  return { code, stdout: terminal.stdout, stderr: terminal.stderr };
}
const certificate = (file: string): X509Certificate => new X509Certificate(readFileSync(file));
const modeOf = (file: string): string => (statSync(file).mode & 0o777).toString(8);

test("an authority and a server's certificate, in Consul's files", async () => {
  expect(await tls('ca create')).toEqual({
    code: 0,
    stdout: '==> Saved consul-agent-ca.pem\n==> Saved consul-agent-ca-key.pem\n',
    stderr: '',
  });
  expect((await tls('cert create -server -node n1 -additional-dnsname a.b -additional-ipaddress ::1')).stdout).toMatch(
    /^==> WARNING: Server Certificates grants authority[^]+\n==> Using consul-agent-ca.pem and consul-agent-ca-key.pem\n==> Saved dc1-server-consul-0.pem\n==> Saved dc1-server-consul-0-key.pem\n$/,
  );
  const [ca, server] = [certificate('consul-agent-ca.pem'), certificate('dc1-server-consul-0.pem')];
  expect(server.checkIssued(ca) && server.verify(ca.publicKey)).toBe(true);
  expect(server.subjectAltName).toBe(
    'DNS:a.b, DNS:n1.server.dc1.consul, DNS:server.dc1.consul, DNS:localhost, IP Address:0:0:0:0:0:0:0:1, IP Address:127.0.0.1',
  );
  if (process.platform !== 'win32')
    expect([modeOf('consul-agent-ca-key.pem'), modeOf('dc1-server-consul-0-key.pem')]).toEqual(['600', '600']);
  expect(Math.round((+new Date(ca.validTo) - Date.now()) / 86_400_000)).toBe(1825);
});

test('further certificates have the next numbers', async () => {
  await tls('ca create -domain=lan -name-constraint');
  await tls('cert create -client -dc=east -domain=lan');
  const { stdout } = await tls('cert create -client -dc=east -domain=lan');
  expect(stdout).toContain('==> Saved east-client-lan-1.pem\n==> Saved east-client-lan-1-key.pem\n');
  expect(certificate('east-client-lan-1.pem').subject).toBe('CN=client.east.lan');
});

test.each([
  ['cert create', 'Please provide either -server, -client, or -cli\n'],
  ['cert create -server -client', 'Please provide either -server, -client, or -cli\n'],
  ['cert create -client -node=a', '-node requires -server\n'],
  ['cert create -client -additional-ipaddress=x', '-additional-ipaddress: x is not an IP address\n'],
  ['cert create -client', 'Error reading CA: open consul-agent-ca.pem: no such file or directory\n'],
])('%s is refused', async (line, stderr) => {
  expect(await tls(line)).toMatchObject({ code: 1, stderr });
});

test('an existing authority is never replaced', async () => {
  await tls('ca create');
  expect(await tls('ca create')).toEqual({ code: 1, stdout: '', stderr: 'consul-agent-ca.pem already exists.\n' });
});
