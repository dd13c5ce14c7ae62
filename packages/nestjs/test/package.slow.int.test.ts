import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { eventually } from '@tribune/testkit';
import { Applications } from './applications';

const PACKAGE = resolve(__dirname, '..');
const COMPILER = resolve(PACKAGE, '../../node_modules/typescript/bin/tsc');
/** What the application in the README uses beside the two packages. */
const NEST = ['common', 'core', 'microservices', 'platform-express', 'terminus'].map((name) => `@nestjs/${name}`);
const OTHERS = ['@grpc/grpc-js', '@grpc/proto-loader', 'croner', 'reflect-metadata', 'rxjs', 'zod'];
/** Each major version of the peer range. Since 12, Nest has only ES modules, which TypeScript requires only with `node20` or later. */
const VERSIONS = [
  { major: 11, installedIn: join(__dirname, 'nest-11'), module: 'node16' },
  { major: 12, installedIn: PACKAGE, module: 'node20' },
];

const readme = readFileSync(join(PACKAGE, 'README.md'), 'utf8');
const FILES = [...readme.matchAll(/```ts\n\/\/ (\S+)\n(.*?)```/gs)];

let applications: Applications;
const project = mkdtempSync(join(tmpdir(), 'tribune-nestjs-'));
let application: ChildProcess;

function link(target: string, name: string): void {
  const path = join(project, 'node_modules', name);
  mkdirSync(dirname(path), { recursive: true });
  rmSync(path, { force: true });
  symlinkSync(target, path);
}

/** The client's own test packs it at the same time, which replaces its ES modules. The application needs only the others. */
function copyOfClient(): string {
  const [from, to] = [resolve(PACKAGE, '../client'), join(project, 'client')];
  const filter = (path: string): boolean => !/^dist.(esm|tests)$/.test(relative(from, path));
  for (const name of ['package.json', 'dist']) cpSync(join(from, name), join(to, name), { recursive: true, filter });
  return to;
}

function install(name: string, directory: string, ...options: string[]): void {
  const folder = join(project, 'node_modules/@tribune', name);
  mkdirSync(folder, { recursive: true });
  const argv = ['pack', '--silent', '--pack-destination', project, ...options];
  const output = execFileSync('npm', argv, { cwd: directory, encoding: 'utf8' });
  const tarball = join(project, output.trim().split('\n').at(-1)!);
  execFileSync('tar', ['--extract', '--file', tarball, '--directory', folder, '--strip-components=1']);
}

beforeAll(() => {
  install('client', copyOfClient(), '--ignore-scripts');
  install('nestjs', PACKAGE);
  for (const name of OTHERS) link(join(PACKAGE, 'node_modules', name), name);
  link(resolve(PACKAGE, '../../node_modules/@types/node'), '@types/node');
  for (const [, name, code] of FILES) writeFileSync(join(project, name!), code!);
});
beforeEach(async () => {
  applications = new Applications();
  await applications.startAgent();
});
afterEach(async () => {
  application?.kill('SIGKILL');
  await applications.agent.stop();
});
afterAll(() => rmSync(project, { recursive: true }));

it.each(VERSIONS)("the README's application works with the packages and Nest $major", async (version) => {
  for (const name of NEST) link(join(version.installedIn, 'node_modules', name), name);
  const decorators = { experimentalDecorators: true, emitDecoratorMetadata: true };
  const compilerOptions = {
    module: version.module,
    target: 'es2023',
    strict: true,
    outDir: 'out',
    types: ['node'],
    ...decorators,
  };
  writeFileSync(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, include: ['*.ts'] }));
  execFileSync(process.execPath, [COMPILER, '--checkers', '1'], { cwd: project, stdio: 'inherit' });
  copyFileSync(join(__dirname, 'greeter.proto'), join(project, 'out/greeter.proto'));
  await applications.tribune.kv.set('config/common/currency', 'CHF');

  const env = { ...process.env, TRIBUNE_HTTP_ADDR: applications.agent.address, PORT: '0' };
  application = spawn(process.execPath, ['out/main.js'], { cwd: project, env, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  application.stdout!.on('data', (data: Buffer) => (output += data.toString()));
  await applications.instances('shop', 1);
  const shop = applications.tribune.services.balance('shop');
  // It learns of its own instance a moment later than this test.
  await eventually('the prices', async () => (await (await shop.fetch('/')).text()) === 'Prices in CHF');
  expect(await (await shop.fetch('/ready')).json()).toMatchObject({ status: 'ok' });
  shop.close();
  const expected = [...readme.matchAll(/\/\/ prints (.*)/g)].map(([, text]) => text!);
  await eventually(expected.join(', '), async () => expected.every((text) => output.split('\n').includes(text)));
});

it('the API reference can be made', () => {
  execFileSync(process.execPath, ['node_modules/typedoc/bin/typedoc', '--emit', 'none', '--disableSources'], {
    cwd: PACKAGE,
  });
});
