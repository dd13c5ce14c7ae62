import { Inject, Injectable } from '@nestjs/common';
import { Datacenters, PrimaryDatacenter, PrimarySource, ServerWrites, Source } from '@tribune/federation';
import { Fence } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { VIEW } from '../../../wiring/tokens';

/** The datacenters from which this one copies. */
@Injectable()
export class Sources {
  readonly primary: PrimarySource;

  constructor(
    @Inject(VIEW) readonly view: View,
    readonly writes: ServerWrites,
    readonly datacenters: Datacenters,
    readonly fence: Fence,
    { name }: PrimaryDatacenter,
  ) {
    this.primary = new PrimarySource(name, this);
  }

  named(datacenter: string): Source {
    return new Source(datacenter, this);
  }
}
