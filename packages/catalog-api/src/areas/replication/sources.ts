import { Inject, Injectable } from '@nestjs/common';
import { Datacenters, ServerWrites, Source } from '@tribune/federation';
import type { View } from '@tribune/state-store';
import { VIEW } from '../../http/tokens';

/** The datacenters from which this one copies. */
@Injectable()
export class Sources {
  constructor(
    @Inject(VIEW) readonly view: View,
    readonly writes: ServerWrites,
    readonly datacenters: Datacenters,
  ) {}

  named(datacenter: string): Source {
    return new Source(datacenter, this);
  }
}
