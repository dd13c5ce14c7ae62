import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Tribune } from '../src';
import { startTribune } from '../src/testing';
import { TRIBUNE, firstOf } from './servers';

const PACKAGE = resolve(__dirname, '..');
const COMPILER = resolve(PACKAGE, '../../node_modules/typescript/bin/tsc');
/** What the examples use beside the package. */
const OTHERS = ['zod', 'undici', '@grpc/grpc-js', '@grpc/proto-loader'];

const codeIn = (file: string): string[] =>
  [...readFileSync(resolve(PACKAGE, file), 'utf8').matchAll(/```ts\n(.*?)```/gs)].map(([, code]) => code!);

/** All examples in the package's README continue the first, which makes the client. */
const [first, ...others] = codeIn('README.md');
const complete = codeIn('../../README.md').filter((code) => code.includes("from '@tribune/client'"));
const EXAMPLES = [...others.map((code) => `${first}\n${code}`), ...complete].map((code, i) => ({
  name: `example-${i + 1}`,
  code,
}));

const project = mkdtempSync(join(tmpdir(), 'tribune-client-'));
const run = (command: string, ...argv: string[]): string =>
  execFileSync(command, argv, { cwd: project, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
const write = (name: string, content: string | object): void =>
  writeFileSync(join(project, name), typeof content === 'string' ? content : JSON.stringify(content));

/** A project that knows the package only from its tarball. */
beforeAll(() => {
  const options = ['--silent', '--pack-destination', project];
  const tarball = execFileSync('npm', ['pack', ...options], { cwd: PACKAGE, encoding: 'utf8' })
    .trim()
    .split('\n')
    .at(-1)!;
  write('package.json', { name: 'project', private: true });
  run('npm', 'install', '--offline', '--no-audit', '--no-fund', '--legacy-peer-deps', tarball);
  mkdirSync(join(project, 'node_modules/@grpc'));
  mkdirSync(join(project, 'node_modules/@types'));
  for (const name of OTHERS) symlinkSync(join(PACKAGE, 'node_modules', name), join(project, 'node_modules', name));
  symlinkSync(resolve(PACKAGE, '../../node_modules/@types/node'), join(project, 'node_modules/@types/node'));
  for (const { name, code } of EXAMPLES) write(`${name}.mts`, code);
  write('common.cts', "import { Tribune } from '@tribune/client';\nexport const tribune: Tribune = new Tribune();\n");
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

function compile(module: string, moduleResolution: string, noEmit: boolean): void {
  const node = { target: 'es2023', lib: ['es2023'], types: ['node'] };
  const compilerOptions = { module, moduleResolution, ...node, strict: true, outDir: 'out', noEmit };
  write('tsconfig.json', { compilerOptions, include: ['*.mts', '*.cts'] });
  execFileSync(process.execPath, [COMPILER, '--checkers', '1'], { cwd: project, stdio: 'inherit' });
}

// The examples run from this output, which also shows that the types are right for Node's module resolution.
beforeAll(() => compile('node16', 'node16', false));

test('types are right for the module resolution of bundlers', () => compile('esnext', 'bundler', true));

test('require and import give the same names', () => {
  const print = 'console.log(Object.keys(client).sort().join())';
  const names = run(process.execPath, '--eval', `const client = require('@tribune/client'); ${print}`);
  const imported = `import * as client from '@tribune/client'; ${print}`;
  expect(run(process.execPath, '--input-type=module', '--eval', imported)).toBe(names);
  expect(names.trim()).toBe('Tribune,TribuneError,UnsupportedError');
});

test('a bundler leaves out what is not used', () => {
  write('small.mjs', "export { TribuneError } from '@tribune/client';");
  const esbuild = resolve(PACKAGE, 'node_modules/.bin/esbuild');
  expect(run(esbuild, 'small.mjs', '--bundle', '--format=esm', '--platform=node').length).toBeLessThan(1_000);
});

test.each(EXAMPLES)('$name prints what it says', async ({ name, code }) => {
  const agent = await startTribune({ binary: TRIBUNE });
  const addresses = { TRIBUNE_HTTP_ADDR: agent.address, TRIBUNE_GRPC_ADDR: agent.grpcAddress };
  const env = { ...process.env, ...addresses, TRIBUNE_BINARY: TRIBUNE };
  const child = spawn(process.execPath, [`out/${name}.mjs`], { cwd: project, env, stdio: ['ignore', 'pipe', 'pipe'] });
  const expected = [...code.matchAll(/\/\/ prints (.*)/g)].map(([, text]) => text!);
  let output = '';
  const isComplete = (): boolean => expected.length > 0 && expected.every((text) => output.split('\n').includes(text));
  const status = await new Promise((end) => {
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (data: Buffer) => (output += data.toString()) && isComplete() && end(0));
    child.once('exit', end);
  });
  child.kill('SIGKILL');
  await agent.stop();
  expect({ output, status, isComplete: isComplete() || expected.length === 0 }).toMatchObject({
    status: 0,
    isComplete: true,
  });
});

test('a process that is told to end removes its instance first', async () => {
  const agent = await startTribune({ binary: TRIBUNE });
  const { services } = new Tribune({ address: agent.address });
  write(
    'service.mjs',
    `import { Tribune } from '@tribune/client';
     const web = await new Tribune({ address: '${agent.address}' }).services.register({ name: 'web', port: 80 });
     web.releaseOnSignals({ drainMs: 100 });
     console.log('ready');`,
  );
  const child = spawn(process.execPath, ['service.mjs'], { cwd: project, stdio: ['ignore', 'pipe', 'inherit'] });
  await once(child.stdout, 'data');
  expect(await services.instances('web')).toHaveLength(1);
  child.kill('SIGTERM');
  expect(await once(child, 'exit')).toEqual([null, 'SIGTERM']);
  expect(await services.instances('web')).toEqual([]);
  await firstOf(services.watch('web', { passing: false }), (instances) => instances.length === 0);
  await agent.stop();
});

test('a process ends by itself when all that it has begun is ended', async () => {
  const agent = await startTribune({ binary: TRIBUNE });
  write(
    'ending.mjs',
    `import { createServer } from 'node:http';
     import { Client, credentials } from '@grpc/grpc-js';
     import { Tribune } from '@tribune/client';
     import { registerResolver } from '@tribune/client/grpc';
     import { connectGrpc } from '@tribune/client/grpc-api';
     import { serviceDispatcher } from '@tribune/client/undici';
     import { z } from 'zod';
     const tribune = new Tribune({ address: '${agent.address}' });
     const grpc = connectGrpc({ address: '${agent.grpcAddress}' });
     const ending = new AbortController();
     const { signal } = ending;
     const server = createServer({ keepAliveTimeout: 600_000 }, (_request, response) => response.end()).listen(0);
     const web = await tribune.services.register({ name: 'web', port: server.address().port });
     for await (const instances of tribune.services.watch('web')) if (instances.length > 0) break;
     const balancer = tribune.services.balance('web');
     await (await balancer.fetch('/')).text();
     await (await fetch('http://web.service/', { dispatcher: serviceDispatcher(tribune, { signal }) })).text();
     await tribune.config({ schema: z.object({}), prefixes: ['config/'], signal });
     const lock = await tribune.lock('a');
     const election = await new Promise((resolve) => {
       const one = tribune.elect('b', { onElected: () => resolve(one) });
     });
     registerResolver(tribune);
     const client = new Client('tribune:///web', credentials.createInsecure());
     await new Promise((resolve) => client.waitForReady(Date.now() + 200, resolve));
     for await (const _ of grpc.kv.watch({ prefix: '' })) break;
     ending.abort();
     for (const one of [balancer, client, grpc, server]) one.close();
     await Promise.all([web.release(), lock.release(), election.stop()]);
     setImmediate(() => console.log(JSON.stringify(process.getActiveResourcesInfo())));`,
  );
  const child = spawn(process.execPath, ['ending.mjs'], { cwd: project, stdio: ['ignore', 'pipe', 'inherit'] });
  const exit = once(child, 'exit');
  const [resources] = await once(child.stdout, 'data');
  expect(await exit).toEqual([0, null]);
  // It has waited neither for a timer nor for an idle connection, which its server would keep for longer than a test may take.
  expect(JSON.parse(String(resources))).not.toContain('Timeout');
  await agent.stop();
});
