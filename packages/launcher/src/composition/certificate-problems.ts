import { BoundedMap, type Clock, type HandshakeFailure } from '@tribune/platform';

/** A link tries again about every second, so a failure that is older than this has ended. */
const RECENT_MS = 10_000;
/** An agent dials only servers. */
const PEERS_MAX = 16;

export interface CertificateProblem {
  readonly problem: 'files_refused' | 'not_trusted' | 'refused_by_peer' | 'peer_refused';
  /** The address of the server at the other end, or empty if the problem is this agent's alone. */
  readonly peer: string;
}

/** The servers with which handshakes keep failing. Clients do not count, because anybody can present a wrong certificate. */
export class FailingPeers {
  private readonly last = new BoundedMap<string, CertificateProblem & { readonly atMs: number }>({
    sizeMax: PEERS_MAX,
  });

  constructor(private readonly clock: Clock) {}

  get problems(): readonly CertificateProblem[] {
    const sinceMs = this.clock.monotonicMs() - RECENT_MS;
    return [...this.last.values()].filter(({ atMs }) => atMs > sinceMs).map(({ problem, peer }) => ({ problem, peer }));
  }

  note({ refused, peer }: HandshakeFailure): void {
    if (refused !== 'own' && refused !== 'server') return;
    const problem = refused === 'own' ? 'refused_by_peer' : 'peer_refused';
    this.last.set(peer, { problem, peer, atMs: this.clock.monotonicMs() });
  }
}
