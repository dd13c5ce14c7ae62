import type { AuthorityApi, MembershipApi } from '@tribune/protocol';
import { accessMethods } from './access';
import { accessObjectMethods } from './access-objects';
import { agentMethods } from './agents';
import { catalogMethods } from './catalog';
import { centralConfigMethods } from './central-config';
import { entryMethods } from './entries';
import { healthMethods } from './health';
import { keysMethods } from './keys';
import { meshMethods } from './mesh';
import type { Methods } from './method';
import { neighbourMethods } from './neighbours';
import { operatorMethods } from './operator';
import { overviewMethods } from './overview';
import { peerMethods } from './peers';
import { queryMethods, type QueryParts } from './queries';
import { secondaryMethods } from './secondaries';
import { topologyMethods } from './topology';
import { transactionMethods } from './transactions';

export interface MethodParts extends QueryParts {
  readonly membership: MembershipApi;
  readonly authority: AuthorityApi;
  /** Whether services may connect where no intention says anything. */
  readonly isAllowedByDefault: boolean;
}

/** What agents may call, by the names of Consul. */
export const allMethods = ({ membership, authority, isAllowedByDefault, catalogFor }: MethodParts): Methods => ({
  ...{ ...agentMethods(membership), ...catalogMethods, ...healthMethods, ...accessMethods },
  ...{ ...keysMethods, ...transactionMethods, ...queryMethods({ catalogFor }) },
  ...{ ...meshMethods(authority), ...centralConfigMethods, ...entryMethods, ...topologyMethods(isAllowedByDefault) },
  ...{ ...accessObjectMethods, ...operatorMethods, ...overviewMethods, ...neighbourMethods, ...peerMethods },
  ...secondaryMethods(authority),
});
