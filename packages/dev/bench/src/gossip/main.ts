import { randomBytes } from 'node:crypto';
import { PROFILES, type ProfileName } from '@tribune/gossip';
import { runBesideStockAgents } from './stock-agents';
import { runCrash } from './crash';
import { runIdle } from './idle';
import { runKeyRotation } from './key-rotation';
import { runPacketLoss } from './packet-loss';
import { runMalformedPackets } from './malformed-packets';

/** Long runs with real processes: `node bin/gossip.mjs <run> [key=value…]`. They need Linux's /proc. */
const RUNS: Readonly<Record<string, (given: Given) => Promise<void>>> = {
  idle: (given) => runIdle(given.number('agents', 50), given.number('minutes', 30), [`--profile=${given.profile()}`]),
  crash: (given) => runCrash(given.number('agents', 50), given.number('killed', 10), given.profile()),
  'packet-loss': (given) => runPacketLoss(given.number('agents', 8), given.number('minutes', 10), given.profile()),
  'key-rotation': (given) => runKeyRotation(given.number('agents', 8), given.number('changes', 100), given.profile()),
  serf: (given) =>
    runBesideStockAgents('serf', given.number('minutes', 10), given.key(), [`--profile=${given.profile()}`]),
  consul: (given) =>
    runBesideStockAgents('consul', given.number('minutes', 10), given.key(), [`--profile=${given.profile()}`]),
  'malformed-packets': (given) => runMalformedPackets(given.number('packets', 1_000_000)),
};

class Given {
  private readonly values: ReadonlyMap<string, string>;

  constructor(pairs: readonly string[]) {
    this.values = new Map(pairs.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]));
  }

  number(name: string, otherwise: number): number {
    const value = Number(this.values.get(name) ?? otherwise);
    if (!(value > 0)) throw new Error(`${name}=${this.values.get(name)}: must be a positive number`);
    return value;
  }

  /** `encrypted=1`: the pool has a key. */
  key(): string | undefined {
    return this.values.has('encrypted') ? randomBytes(32).toString('base64') : undefined;
  }

  profile(): ProfileName {
    const profile = this.values.get('profile') ?? 'brisk';
    if (!(profile in PROFILES))
      throw new Error(`profile=${profile}: must be one of ${Object.keys(PROFILES).join(', ')}`);
    return profile as ProfileName;
  }
}

async function main([name = '', ...pairs]: readonly string[]): Promise<void> {
  const run = RUNS[name];
  if (!run) throw new Error(`usage: gossip.mjs ${Object.keys(RUNS).join('|')} [key=value…]`);
  await run(new Given(pairs));
}

main(process.argv.slice(2)).catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
});
