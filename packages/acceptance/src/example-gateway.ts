import { join } from 'node:path';
import { ROOT } from '@tribune/testkit';
import { debianProgram, run } from './client-program';

/** Builds the DNS gateway of `deploy/examples`, and returns the path of the program. */
export async function exampleGateway(): Promise<string> {
  const environment = { ...(await debianProgram('protoc', 'protobuf-compiler')), CGO_ENABLED: '0' };
  const surroundings = { cwd: join(ROOT, 'deploy/examples'), environment };
  const program = join(ROOT, '.tribune/clients/examples/dns-gateway');
  await run('go', ['generate'], surroundings);
  await run('go', ['build', '-o', program, './dns-gateway'], surroundings);
  return program;
}
