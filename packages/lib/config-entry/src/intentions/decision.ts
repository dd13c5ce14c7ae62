import { isWildcard, namedPort, wildcardsOf } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { nameKey } from '../name';
import type { Intention } from './intention';

/** What the intentions say about a connection, as the web UI shows it. */
export interface Decision {
  readonly Allowed: boolean;
  /** It depends on the request, so `Allowed` is false. */
  readonly HasPermissions: boolean;
  /** The tool that wrote the intention, such as `kubernetes`. */
  readonly ExternalSource: string;
  /** The intention names both services. */
  readonly HasExact: boolean;
  readonly DefaultAllow: boolean;
}

/** Decisions between one service and many others. Each takes the same time, however many intentions there are. */
export class Decisions {
  private readonly places = new Map<string, number>();
  private readonly keyOf: (name: string) => string;

  /**
   * @param intentions those that match the service, as `matchIntentions` returns them
   * @param others which side of the connections the other services are on
   */
  constructor(
    private readonly intentions: readonly Intention[],
    others: 'source' | 'destination',
    private readonly isAllowedByDefault = true,
  ) {
    // Only destinations are names of entries.
    this.keyOf = others === 'source' ? (name) => name : nameKey;
    for (const [place, { SourceName, SourcePeer, DestinationName }] of intentions.entries()) {
      const name = this.keyOf(others === 'source' ? SourceName : DestinationName);
      if (SourcePeer === '' && !this.places.has(name)) this.places.set(name, place);
    }
  }

  with(other: StoredName): Decision {
    const found = this.intentionWith(other);
    const isRequestBased = (found?.Permissions ?? []).length > 0;
    return {
      Allowed: found ? found.Action === 'allow' && !isRequestBased : this.isAllowedByDefault,
      HasPermissions: isRequestBased,
      ExternalSource: found?.Meta?.['external-source'] ?? '',
      HasExact: found !== undefined && !isWildcard(found.SourceName) && !isWildcard(found.DestinationName),
      DefaultAllow: this.isAllowedByDefault,
    };
  }

  /** Whether at least some requests are allowed. */
  mayConnect(other: StoredName): boolean {
    const { Allowed, HasPermissions } = this.with(other);
    return Allowed || HasPermissions;
  }

  /** The first one decides: they are in the order of their precedence. */
  private intentionWith(other: StoredName): Intention | undefined {
    const port = namedPort(other);
    const exact =
      this.places.get(this.keyOf(other)) ??
      (port && this.places.get(this.keyOf(port.service))) ??
      this.intentions.length;
    let first = exact;
    for (const wildcard of wildcardsOf(other)) first = Math.min(first, this.places.get(wildcard) ?? first);
    return this.intentions[first];
  }
}
