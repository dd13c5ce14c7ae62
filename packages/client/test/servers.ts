import { resolve } from 'node:path';
import { Tribune, type TribuneOptions } from '../src';
import { grpcTransport } from '../src/grpc-api';
import { httpTransport } from '../src/http/http-transport';
import { startTribune, type TestAgent } from '../src/testing';
import type { Transport } from '../src/transport/transport';

export const TRIBUNE = resolve(__dirname, '../../cli/bin/tribune.cjs');
export const { CONSUL_BINARY } = process.env;

export interface Server {
  readonly binary: string;
  readonly transport?: TribuneOptions['transport'];
  readonly configuration?: Readonly<Record<string, unknown>>;
}

export const TRANSPORTS: readonly (readonly [name: string, server: Server])[] = [
  ['Tribune over HTTP', { binary: TRIBUNE }],
  ['Tribune over gRPC', { binary: TRIBUNE, transport: grpcTransport }],
];

/** Every binding has to pass the same tests: Tribune over both transports, and Consul where `CONSUL_BINARY` names one. */
export const SERVERS = [...TRANSPORTS, ...(CONSUL_BINARY ? ([['Consul', { binary: CONSUL_BINARY }]] as const) : [])];

/** An agent for the tests of one `describe`, and a client. `address` is that of HTTP, and `options` are those of the client. */
export function useServer({ binary, transport, configuration }: Server) {
  let agent: TestAgent;
  let tribune: Tribune;
  const optionsOf = () => ({ transport, address: transport ? agent.grpcAddress : agent.address });
  beforeAll(async () => {
    agent = await startTribune({ binary, configuration });
    tribune = new Tribune(optionsOf());
  });
  afterAll(() => agent.stop());
  return {
    get tribune() {
      return tribune;
    },
    get options() {
      return optionsOf();
    },
    /** Returns a client whose transport a test has changed. */
    clientWith(change: (own: Transport) => void): Tribune {
      const own = (transport ?? httpTransport)(optionsOf());
      change(own);
      return new Tribune({ transport: () => own });
    },
    get address() {
      return agent.address;
    },
  };
}

/** The next value that meets the condition. */
export async function firstOf<T>(values: AsyncIterable<T>, condition: (value: T) => boolean): Promise<T> {
  for await (const value of values) if (condition(value)) return value;
  throw new Error('the values have ended');
}
