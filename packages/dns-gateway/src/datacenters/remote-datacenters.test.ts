import { once } from 'node:events';
import { seededRandom, silentLogger } from '@tribune/platform';
import type { CheckServiceNode } from '@tribune/model';
import { SimClock } from '@tribune/testkit';
import type { Lookup } from '../catalog/catalog-reader';
import { dnsBoundsDefaults } from '../options';
import { MemoryCatalog, registration } from '../testing';
import { MemoryDatacenters } from '../testing/memory-datacenters';
import { RemoteDatacenters } from './remote-datacenters';

/** A datacenter that accepts requests and never answers them, until it does. */
class SilentCatalog extends MemoryCatalog {
  isSilent = true;

  override watch(...given: Parameters<MemoryCatalog['watch']>): ReturnType<MemoryCatalog['watch']> {
    return this.isSilent ? silence(given[2]) : super.watch(...given);
  }
}

async function* silence(signal: AbortSignal): AsyncGenerator<never> {
  await once(signal, 'abort');
}

const WAIT_MS = 2_000;

describe('a datacenter that does not answer', () => {
  const clock = new SimClock();
  const catalog = new MemoryDatacenters();
  const silent = new SilentCatalog();
  const changes: string[] = [];
  const collaborators = { catalog, clock, random: seededRandom(1), logger: silentLogger };
  const options = { ...dnsBoundsDefaults, datacenterWaitMs: WAIT_MS };
  const datacenters = new RemoteDatacenters(options, collaborators, (name) => changes.push(name));
  catalog.others.set('dc2', silent);

  const lookup = async (service: string): Promise<Lookup<readonly CheckServiceNode[] | undefined>> => {
    for (;;) {
      const found = datacenters.lookup('dc2');
      if (found.kind === 'failed') throw new Error(found.reason);
      if (found.kind === 'known') return found.value!.catalog.instances(service);
      await found.until;
    }
  };

  afterAll(async () => {
    await datacenters.stop();
    expect(clock.pending).toBe(0);
  });

  test('has few queries wait for it, is then asked rarely, and is used again when it answers', async () => {
    const found: Lookup<unknown>[] = [];
    for (let i = 0; i < 2_000; i++) found.push(await lookup(`s${i}`));
    const waiting = found.flatMap((one) => (one.kind === 'awaited' ? [one.until] : []));
    expect(waiting.length).toBeLessThan(1_000);
    let released = false;
    const all = Promise.all(waiting).then(() => (released = true));
    await clock.elapse(WAIT_MS - 1);
    expect(released).toBe(false);
    await clock.elapse(1);
    await all;
    expect(changes).toContain('dc2');

    // Then it is asked once in a while only, and the others fail at once.
    const before = catalog.passedOn;
    const later = await Promise.all(Array.from({ length: 100 }, (_, i) => lookup(`t${i}`)));
    expect(new Set(later.map(({ kind }) => kind))).toEqual(new Set(['unreachable']));
    expect(catalog.passedOn - before).toBeLessThanOrEqual(1);

    // It is used again as soon as it answers.
    silent.isSilent = false;
    await silent.register(registration('web'));
    for (let i = 0; i < 100 && (await lookup('web')).kind !== 'known'; i++) {
      clock.advance(100);
      await new Promise(setImmediate);
    }
    expect(await lookup('web')).toMatchObject({ kind: 'known', value: [{ service: { service: 'web' } }] });
  });
});
