import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { AddressInfo, Server } from 'node:net';
import { join } from 'node:path';
import { type AgentProcess, ROOT, TOKENS } from '@tribune/testkit';

/** A program on the manual's page of policies. */
export interface TokenUser {
  /** The heading of its policy. */
  readonly heading: string;
  /** It is skipped unless one of these programs is installed. */
  readonly needs: readonly string[];
  /** The node name of its client agent. */
  readonly node: string;
  /** Its session or lease would end after this time without a renewal. */
  readonly expiryMs?: number;
  /** For each rule, what the program reports without it. */
  readonly symptoms: Readonly<Record<string, RegExp>>;
  /** Returns the policy with the changes that the page names for this way to use the program. */
  adapt?(policy: string): string;
  start(place: Place): Promise<Running>;
}

export interface Place {
  readonly agent: AgentProcess;
  /** Each start has a new one. */
  readonly folder: string;
  readonly tokenFile: string;
}

export interface Running {
  /** Changes what the program follows, and resolves when it has used each of its rules. */
  works(): Promise<void>;
  /** Does what the page says after the token's file has changed. */
  takeToken(): Promise<void> | void;
  /** Returns what the program has logged, and what it shows. */
  report(): Promise<string> | string;
  stop(): Promise<void>;
}

export const OPERATOR = { 'X-Consul-Token': TOKENS.operator };

/** Returns the first block of a guide that follows a text. */
export function blockAfter(guide: string, text: string): string {
  const page = readFileSync(join(ROOT, `docs/guides/${guide}.md`), 'utf8');
  if (!page.includes(text)) throw new Error(`${guide}.md does not have "${text}"`);
  return /```\w+\n(.*?)```/s.exec(page.slice(page.indexOf(text)))![1]!;
}

/** Registers the service's only instance, on a node without an agent. */
export const register = ({ http }: AgentProcess, Service: object): Promise<string> =>
  http.put('/v1/catalog/register', { Node: 'backend', Address: '127.0.0.1', Service }, OPERATOR);

export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

let changes = 0;
/** Returns a number that no test has stored before. */
export const nextNumber = (): number => ++changes;
