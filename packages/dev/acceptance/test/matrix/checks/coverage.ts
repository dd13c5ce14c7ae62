import { METHOD_NAMES } from '@tribune/consul-rpc/testing';
import type { World } from '../fixture/world';
import { GRPC_METHODS } from '../operations/grpc-methods';
import { HTTP_READS } from '../operations/http-reads';
import { WRITE_SAMPLES } from '../operations/http-writes';
import { ROUTES } from '../operations/routes';
import { RPC_METHODS } from '../operations/rpc-methods';
import { publicMethods } from '../transports/grpc';

/** Returns a sentence for each operation that the matrix cannot send, and for each gRPC sample that no agent serves. */
export async function gapsIn({ cluster }: World): Promise<readonly string[]> {
  const served = new Set((await Promise.all(cluster.agents.map(publicMethods))).flat());
  const routes = ROUTES.filter(
    (route) => !(route.name in WRITE_SAMPLES) && !HTTP_READS.some((read) => read.route === route),
  );
  return [
    ...routes.map(({ name }) => `${name} needs a sample in operations/http-writes.ts.`),
    ...[...served]
      .filter((name) => !(name in GRPC_METHODS))
      .map((name) => `${name} needs a sample in operations/grpc-methods.ts.`),
    ...Object.keys(GRPC_METHODS)
      .filter((name) => !served.has(name))
      .map((name) => `No agent lists ${name} by reflection.`),
    ...METHOD_NAMES.filter((name) => !(name in RPC_METHODS)).map(
      (name) => `${name} needs a sample in operations/rpc-methods.ts.`,
    ),
  ];
}
