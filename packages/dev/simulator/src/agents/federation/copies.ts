import { isDownRefusal } from '../checkers/findings';
import type { Response } from '../clients';
import type { Cluster } from '../cluster';
import { Fact, WAN_BOUNDS } from '../discovery/model';
import type { Write } from '../discovery/world';
import { TOKENS } from '../settings';
import { anchorOf, directionsOf, spareOf, webOf, type Direction } from './remote-services';
import type { Path, Worlds } from './worlds';

export const KEY_REPLICATION = { kv_replication: { source: 'dc1', prefix: 'shared/' } };

/** Something that one cluster keeps changing, and of which another has a copy. */
interface Original {
  readonly source: Cluster;
  readonly reader: Cluster;
  readonly path: Path;
  /** Returns the write of a version, and the value that it leads to. */
  write(version: number): readonly [Write, string];
  readonly readPath: string;
  valueIn(text: string): string;
}

/** A replicated key, an intention or an export. */
export class Copy {
  private readonly fact: Fact<string>;
  private version = 0;
  private value = 'missing';
  private restsUntilMs = 0;
  private changing: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly worlds: Worlds,
    readonly original: Original,
  ) {
    this.fact = new Fact(worlds.of(original.source).disturbances, this.value);
  }

  /** Writes the next version. Returns what tells the model that a restore undoes it. */
  async change(): Promise<(restored: Promise<unknown>) => Promise<unknown>> {
    const [world, before] = [this.worlds.of(this.original.source), this.value];
    const [write, value] = this.original.write(++this.version);
    await world.change(this.fact, (this.value = value), () => world.insist({ ...write, token: TOKENS.operator }));
    return (restored) => world.change(this.fact, (this.value = before), () => restored);
  }

  /** Writes the next version, and no further one that could repair the copy before the end of a recovery. */
  async changeAndRest(): Promise<void> {
    this.restsUntilMs = this.worlds.primary.nowMs + 3 * WAN_BOUNDS.recovery;
    await this.changing;
    await this.change();
  }

  /** Keeps changing the original, and checking the copy. */
  follow(): void {
    const { source, reader: cluster, path, readPath } = this.original;
    const [there, here, checker] = [this.worlds.of(source), this.worlds.of(cluster), this.worlds.checker(path)];
    there.repeat(async () => {
      await there.pause(5_000, 30_000);
      if (there.nowMs >= this.restsUntilMs) await (this.changing = there.atServers(() => this.change()));
    });
    const agent = here.anyAgent();
    const reader = { via: readPath, agent: agent.name, consistency: 'stale' } as const;
    here.repeat(async () => {
      await here.pause(0, 5_000);
      const sentMs = here.nowMs;
      const response = await cluster.ask(agent, `GET ${readPath}`);
      const [request, seen] = [here.since(sentMs), this.seenIn(response)];
      // A copy is served whatever happens to its source, unless `down_policy` refuses the reader's token.
      if (isDownRefusal(response) && !this.worlds.outages.isCalm(request)) return;
      if (seen === undefined) here.report(here.checker.checkFailure(reader, request, response.text));
      else here.report(checker.checkValue('trueCopies', reader, request, this.fact, seen));
    });
  }

  private seenIn({ status, text }: Response): string | undefined {
    return status === 200 ? this.original.valueIn(text) : status === 404 ? 'missing' : undefined;
  }
}

export function copiesOf(worlds: Worlds): readonly Copy[] {
  const { primary: source, secondary: reader } = worlds.federation;
  const replicated = { source, reader, path: 'replication' } as const;
  const key: Original = {
    ...{ ...replicated, readPath: '/kv/shared/key?raw', valueIn: (text) => text },
    write: (version) => [{ line: 'PUT /kv/shared/key', body: `${version}` }, `${version}`],
  };
  const intention: Original = {
    ...{ ...replicated, readPath: '/config/service-intentions/db', valueIn: (text) => /caller-\d+/.exec(text)![0] },
    write(version) {
      const Name = `caller-${version}`;
      const body = { Kind: 'service-intentions', Name: 'db', Sources: [{ Name, Action: 'allow' }] };
      return [{ line: 'PUT /config', body }, Name];
    },
  };
  const exports = directionsOf(worlds).filter(({ path }) => path === 'peering');
  return [key, intention, ...exports.map(exportOf)].map((original) => new Copy(worlds, original));
}

const exportOf = ({ source, reader, path }: Direction): Original => ({
  ...{ source, reader, path, valueIn: (text) => (text.trim() === '[]' ? 'missing' : 'exported') },
  readPath: `/health/service/${spareOf(source)}?ns=${source.namespace}&peer=${source.datacenter}`,
  write(version) {
    const isExported = version % 2 === 1;
    const names = [webOf(source), anchorOf(source), ...(isExported ? [spareOf(source)] : [])];
    const common = { Namespace: source.namespace || undefined, Consumers: [{ Peer: reader.datacenter }] };
    const body = { Kind: 'exported-services', Name: 'default', Services: names.map((Name) => ({ Name, ...common })) };
    return [{ line: 'PUT /config', body }, isExported ? 'exported' : 'missing'];
  },
});
