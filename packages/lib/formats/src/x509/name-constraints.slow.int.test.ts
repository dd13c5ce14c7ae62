import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { barredName, issue, judgeChain, newPrivateKey } from './index';

const VALIDITY = { serialNumber: '01', notBefore: new Date(0), notAfter: new Date(4e12) };
const OF_AGENT = { dnsNames: ['localhost'], ipAddresses: ['127.0.0.1'] };
const SUBTREES = [
  ...['consul', '.consul', 'X.consul', '.x.consul', 'sul', '.example'].map((host) => `URI:${host}`),
  ...['localhost', '.localhost', 'host'].map((name) => `DNS:${name}`),
  ...['IP:127.0.0.0/255.0.0.0', 'IP:10.0.0.0/255.0.0.0', 'IP:::/::', 'email:example'],
  ...['dirName:same', 'dirName:other'],
];
const CONSTRAINTS = SUBTREES.flatMap((subtree) => [`permitted;${subtree}`, `excluded;${subtree}`]);
const STOPS_SIGNING = /^excluded;URI:(X?\.)?consul|^permitted;URI:(\.x|sul|\.example)/;

function openssl(line: string, files: Readonly<Record<string, string>> = {}): string | undefined {
  const cwd = mkdtempSync(join(tmpdir(), 'tribune-openssl-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const { status, stdout } = spawnSync('openssl', line.split(' '), { cwd, encoding: 'utf8' });
  rmSync(cwd, { recursive: true });
  return status === 0 ? stdout : undefined;
}

const withOpenssl = openssl('version')?.startsWith('OpenSSL 3') ? test : test.skip;

withOpenssl.each(CONSTRAINTS)(
  'a root with the constraint %s is judged as OpenSSL judges its leaves',
  async (constraint) => {
    const [key, privateKey] = [newPrivateKey(), newPrivateKey()];
    const config = `[req]\ndistinguished_name=same\n[same]\nCN=MESH\n[other]\nO=mesh
    [ca]\nbasicConstraints=CA:true\nsubjectKeyIdentifier=hash\nnameConstraints=${constraint}`;
    const root = openssl('req -x509 -new -key key -config config -extensions ca -subj /CN=root', { key, config })!;
    const content = { ...VALIDITY, uris: ['spiffe://x.consul/svc/web'] };
    const own = await issue({ ...content, commonName: 'mesh', isAuthority: true }, privateKey, {
      certificate: root,
      privateKey: key,
    });
    for (const names of [{}, OF_AGENT]) {
      const leaf = await issue({ ...content, ...names }, newPrivateKey(), { certificate: own, privateKey });
      const isValid = openssl('verify -trusted root -untrusted own leaf', { root, own, leaf }) !== undefined;
      const { problem, constraintProblem } = judgeChain(own, root, 'x.consul');
      expect((constraintProblem ?? barredName(root, names)) === undefined).toBe(isValid);
      expect(problem !== undefined).toBe(STOPS_SIGNING.test(constraint));
    }
  },
);
