import type { ServiceInstance } from '@tribune/model';
import { truncated, type StoredName } from '@tribune/tenancy';
import { nameKey, SEPARATOR } from './order';
import type { ReadServices } from './services';

export type TagsByService = ReadonlyMap<StoredName, readonly string[]>;

/** The tags of all instances of each service, in order of appearance. */
export function tagsByService(instances: Iterable<ServiceInstance>): TagsByService {
  const tagsOf = new Map<StoredName, Set<string>>();
  for (const instance of instances) {
    let tags = tagsOf.get(instance.service);
    if (!tags) tagsOf.set(instance.service, (tags = new Set()));
    for (const tag of instance.tags ?? []) tags.add(tag);
  }
  return new Map([...tagsOf].map(([name, tags]) => [name, [...tags]]));
}

/** The table lists a name that contains the separator under the part before it. */
const stemOf = (service: StoredName): StoredName => truncated(service, service.split(SEPARATOR, 1)[0]!.length);

/**
 * Caches the tags of each service. Prometheus and load balancers watch the list of services, and get it again after each change of
 * any instance. Only the instances of the changed service are then read.
 */
export class TagCache {
  /** The keys are {@link nameKey}s, so a value has all spellings of a name. */
  private readonly byName = new Map<string, TagsByService>();
  /** The names of all services, as long as none comes or goes. */
  private names: readonly StoredName[] | undefined;
  private whole: TagsByService | undefined;

  constructor(private readonly services: Pick<ReadServices, 'byName' | 'named'>) {}

  get all(): TagsByService {
    return (this.whole ??= new Map(this.entries()));
  }

  /** @param isUpdate an instance has changed, and kept its name */
  forget(service: StoredName, isUpdate = false): void {
    if (!isUpdate) this.names = undefined;
    this.whole = undefined;
    if (this.byName.size > 0) this.byName.delete(nameKey(stemOf(service)));
  }

  private *entries(): Generator<readonly [StoredName, readonly string[]]> {
    this.names ??= [...this.findNames()];
    for (const name of this.names) {
      const key = nameKey(name);
      if (!this.byName.has(key)) this.byName.set(key, tagsByService(this.services.named(name)));
      yield* this.byName.get(key)!;
    }
  }

  private *findNames(): Generator<StoredName> {
    for (let name = this.nameAfter(undefined); name !== undefined; name = this.nameAfter(name)) yield name;
  }

  private nameAfter(name: StoredName | undefined): StoredName | undefined {
    const [first] = this.services.byName(name);
    return first && stemOf(first.service);
  }
}
