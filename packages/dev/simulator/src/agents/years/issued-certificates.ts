import { resolve } from 'node:path';
import { editModule } from '../../machine/module-registry';

export interface Issued {
  /** The machine that has handed it out. */
  readonly by: string;
  /** PEM. */
  readonly chain: string;
}

/** Every certificate of a service, an agent or a server gets its chain there. */
const MODULE = resolve(__dirname, '../../../../../lib/authority/dist/issuing-chain.js');
const TAP = `
const untapped = exports.withIntermediates;
exports.withIntermediates = (...args) => {
  const chain = untapped(...args);
  process.stdout.write('issued ' + JSON.stringify(chain) + '\\n');
  return chain;
};`;

/** Runs `work` while simulated servers print each certificate that they issue. */
export function withIssuedPrinted<T>(work: () => Promise<T>): Promise<T> {
  const undo = editModule(MODULE, (code) => code + TAP);
  return work().finally(undo);
}

export function issuedIn(line: string): Issued | undefined {
  const [, by, chain] = /(\S+) +issued ("-----BEGIN.*")$/.exec(line) ?? [];
  return by && chain ? { by, chain: JSON.parse(chain) as string } : undefined;
}
