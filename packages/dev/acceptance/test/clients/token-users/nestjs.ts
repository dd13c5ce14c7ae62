import { copyFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http2';
import { dirname, join } from 'node:path';
import { eventually, freePort, ROOT } from '@tribune/testkit';
import { run, RunningClient } from '../../../src/client-program';
import { listen, nextNumber, OPERATOR, register, type TokenUser } from './token-user';

const PACKAGE = join(ROOT, 'packages/nestjs');
const MODULES = ['@nestjs', '@grpc', '@tribune/client', 'reflect-metadata', 'rxjs', 'zod'];
const COMPILER_OPTIONS = { module: 'node20', noCheck: true, experimentalDecorators: true, emitDecoratorMetadata: true };
const CLIENT = 'address: process.env.TRIBUNE_HTTP_ADDR';
const GRPC_CLIENT = "transport: require('@tribune/client/grpc-api').grpcTransport";
const LEASED_SESSIONS = 'session "leased" { policy = "write" }';

/** Compiles the application of the module's README. */
async function compile(folder: string, client: string): Promise<void> {
  const links = [...MODULES.map((name) => [name, join(PACKAGE, 'node_modules', name)]), ['@tribune/nestjs', PACKAGE]];
  for (const [name, target] of links) {
    const path = join(folder, 'node_modules', name!);
    mkdirSync(dirname(path), { recursive: true });
    symlinkSync(target!, path);
  }
  const files = readFileSync(join(PACKAGE, 'README.md'), 'utf8').matchAll(/```ts\n\/\/ (\S+)\n(.*?)```/gs);
  for (const [, name, code] of files) writeFileSync(join(folder, name!), code!.replace(CLIENT, client));
  copyFileSync(join(PACKAGE, 'test/greeter.proto'), join(folder, 'greeter.proto'));
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions: COMPILER_OPTIONS }));
  await run(process.execPath, [join(ROOT, 'node_modules/typescript/bin/tsc')], { cwd: folder });
}

/** Returns a gRPC server that responds to every call with an empty message. */
const emptyGreeter = () =>
  createServer((_, response) => {
    response.addTrailers({ 'grpc-status': '0' });
    response.writeHead(200, { 'content-type': 'application/grpc' }).end(Buffer.alloc(5));
  });

const startWith =
  (client: string): TokenUser['start'] =>
  async ({ agent, folder, tokenFile }) => {
    await compile(folder, client);
    const greeter = emptyGreeter();
    await register(agent, { Service: 'greeter', Port: await listen(greeter) });
    const environment = {
      PORT: String(await freePort()),
      TRIBUNE_HTTP_ADDR: `127.0.0.1:${agent.ports.http}`,
      TRIBUNE_GRPC_ADDR: `127.0.0.1:${agent.ports.grpc}`,
      TRIBUNE_HTTP_TOKEN_FILE: tokenFile,
      NO_COLOR: '1',
    };
    const program = new RunningClient(process.execPath, ['main.js'], { cwd: folder, environment });
    const get = (path: string) => fetch(`http://127.0.0.1:${environment.PORT}${path}`);
    let firstHeld: string | undefined;
    return {
      async works() {
        const currency = `coin ${nextNumber()}`;
        await agent.http.put('/v1/kv/config/shop/currency', currency, OPERATOR);
        await eventually(currency, async () => (await (await get('/')).text()) === `Prices in ${currency}`);
        expect((await get('/greetings/you')).status).toBe(200);
        await eventually('the leader', () => program.output.includes('leader true'));
        expect(program.output.match(/Leader of/g)).toHaveLength(1);
        const [{ Service }] = await agent.http.json<any>('/v1/health/service/shop', OPERATOR);
        const [{ Session }] = await agent.http.json<any>('/v1/kv/service/shop/leader', OPERATOR);
        const held = `instance ${Service.ID} of ${Service.CreateIndex}, session ${Session}`;
        expect(held).toBe((firstHeld ??= held));
      },
      takeToken: () => undefined,
      async report() {
        await get('/greetings/you').catch(() => undefined);
        return program.output;
      },
      async stop() {
        await program.stop('SIGTERM');
        greeter.close();
      },
    };
  };

export const nestjs: TokenUser = {
  heading: 'NestJS',
  needs: ['node'],
  node: 'shop-1',
  expiryMs: 30_000,
  symptoms: {
    'service "shop"': /service:write.*shop/,
    'service "greeter"': /"greeter": it lacks service:read/,
    'node_prefix ""': /node:read/,
    'key_prefix "config/common/"': /needs key_prefix "config\/common\/"/,
    'key_prefix "config/shop/"': /needs key_prefix "config\/shop\/"/,
    'key "service/shop/leader"': /key:(read|write).*service\/shop\/leader/,
    'session_prefix "shop-"': /session:write.*shop-1/,
  },
  start: startWith(CLIENT),
};

/** Only the rule that differs is left out in turn. */
export const nestjsOverGrpc: TokenUser = {
  ...nestjs,
  symptoms: { 'session "leased"': /session:write.*leased/ },
  adapt: (policy) => policy.replace(/^session_prefix.*/m, LEASED_SESSIONS),
  start: startWith(GRPC_CLIENT),
};
