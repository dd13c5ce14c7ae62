import type { PlainValue } from '@tribune/formats/hcl';
import { group, type Leaf, type Reading } from './field';
import { secret, shown, text, texts, type LeafOptions } from './kinds';

/** The services of an agent, in the order in which they start. */
export const PIECES = ['gossip', 'raft-core', 'health-runner', 'catalog-api', 'dns-gateway'] as const;
export type PieceName = (typeof PIECES)[number];

/** Those that can run several times on one machine. */
export const REPEATED_PIECES = ['catalog-api', 'dns-gateway'] as const;

export const isRepeated = (name: PieceName): boolean => (REPEATED_PIECES as readonly PieceName[]).includes(name);

/** Each serves the others at a port that only pieces use. */
export const PIECE_PORTS: Readonly<Record<PieceName, number>> = {
  gossip: 8311,
  'raft-core': 8309,
  'health-runner': 8321,
  'catalog-api': 8504,
  'dns-gateway': 8602,
};

/** Which pieces run in a process, and where it finds the others. Not in Consul. */
export const piecesFields = {
  pieces: group({
    run: chosen({
      flag: 'pieces',
      help: `Runs only these components of the agent, which attach to the others as the configuration says: ${PIECES.join(', ')}. Defaults to all.`,
    }),
    owner: address(),
    servers: texts({}, addressProblem),
    token: secret(),
    gossip: group({ address: address() }),
    'raft-core': group({ address: address() }),
    'health-runner': group({ address: address() }),
    'catalog-api': group({ address: address(), server_name: text(''), instances: instances() }),
    'dns-gateway': group({
      address: address(),
      token: secret(),
      other_addresses: texts({}, addressProblem),
      instances: instances(),
    }),
  }),
};

/** A later source replaces the list of an earlier one. */
function chosen(options: LeafOptions): Leaf<readonly string[]> {
  const names: readonly string[] = PIECES;
  const leaf = texts(options, (given) => (names.includes(given) ? undefined : `must be one of ${names.join(', ')}`));
  return { ...leaf, merge: 'replace', readText: leaf.read };
}

function address(): Leaf<string> {
  return text('', {}, (given) => (given === '' ? undefined : addressProblem(given)));
}

function addressProblem(given: string): string | undefined {
  const isValid = /^(unix:\/\/\/.+|(\[[\da-f:.]+\]|[^\s:/]+):[1-9]\d{0,4})$/i.test(given);
  return isValid ? undefined : 'expected host:port or unix:///path';
}

/** A number, or `auto`: as many as the machine has use for. */
function instances(): Leaf<number | 'auto'> {
  const read = (raw: PlainValue): Reading<number | 'auto'> => {
    if (raw === 'auto') return { value: raw };
    const isCount = typeof raw === 'number' && Number.isInteger(raw) && raw >= 1 && raw <= INSTANCES_MAX;
    return isCount ? { value: raw } : { problem: `expected 1 to ${INSTANCES_MAX} or "auto", got ${shown(raw)}` };
  };
  return { kind: 'leaf', expects: 'number or "auto"', default: 1, merge: 'replace', support: { kind: 'served' }, read };
}

/** Each has a copy of the state. */
const INSTANCES_MAX = 64;
