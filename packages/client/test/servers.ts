import { resolve } from 'node:path';
import { Tribune } from '../src';
import { startTribune, type TestAgent } from '../src/testing';

export const TRIBUNE = resolve(__dirname, '../../cli/bin/tribune.cjs');
export const { CONSUL_BINARY } = process.env;

/** What the tests run against: Tribune, and Consul where `CONSUL_BINARY` names one. */
export const SERVERS: readonly (readonly [name: string, binary: string])[] = [
  ['Tribune', TRIBUNE],
  ...(CONSUL_BINARY ? ([['Consul', CONSUL_BINARY]] as const) : []),
];

/** An agent for the tests of one `describe`, and a client. Warnings are errors that the client should not have met. */
export function useServer(binary: string): { readonly tribune: Tribune; readonly address: string } {
  let agent: TestAgent;
  let tribune: Tribune;
  beforeAll(async () => {
    agent = await startTribune({ binary });
    tribune = new Tribune({ address: agent.address });
  });
  afterAll(() => agent.stop());
  return {
    get tribune() {
      return tribune;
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
