import type { AnswerTo } from '../../api/request';
import type { Shape } from '../../parts/health';

export type Peering = AnswerTo<'GET /v1/peering/{name}'>;

interface PeerState {
  readonly title: string;
  /** Nothing is wrong. */
  readonly isHealthy: boolean;
  readonly sign: Shape;
}

/** What each state means, in Consul's words in lower case. */
export const STATES: Readonly<Record<Peering['State'], PeerState>> = {
  ACTIVE: { title: 'active', isHealthy: true, sign: 'passing' },
  PENDING: { title: 'invited: the other cluster has not connected yet', isHealthy: true, sign: 'waiting' },
  ESTABLISHING: { title: 'connecting', isHealthy: true, sign: 'waiting' },
  FAILING: { title: 'failing: the peer is not responding', isHealthy: false, sign: 'critical' },
  TERMINATED: { title: 'terminated by the peer', isHealthy: false, sign: 'critical' },
};
