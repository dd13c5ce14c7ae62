import { isSameSecret } from '@tribune/platform';
import type { AgentTokens } from '@tribune/protocol';
import { localName, NO_NAME } from '@tribune/tenancy';
import type { Authorizer } from '../authorizer';
import type { AccessControl, Grant } from '../grant';

/** Access control that knows the agent's recovery token (`acl.tokens.agent_recovery`), too: it works without servers. */
export function withRecoveryToken(access: AccessControl, tokens: AgentTokens, node: string): AccessControl {
  const accessor = `agent-recovery:${node}`;
  const authorizer = recoveryAuthorizer(accessor, node);
  const isRecovery = (secret: string): boolean => isSameSecret(secret, tokens.secretOf('agent_recovery'));
  return {
    isEnabled: access.isEnabled,
    defaultPolicy: access.defaultPolicy,
    isRemote: access.isRemote,
    knows: (secret) => access.knows?.(secret) === true || (access.isEnabled && isRecovery(secret)),
    resolveInOutage: access.resolveInOutage?.bind(access),
    resolve(secret, isUse) {
      if (!isRecovery(secret)) return access.resolve(secret, isUse);
      const grant: Grant = {
        accessor,
        authorizer,
        get isCurrent() {
          return isRecovery(secret);
        },
      };
      return grant;
    },
  };
}

/** This agent may be read and changed, and the names of all nodes may be read. */
function recoveryAuthorizer(id: string, node: string): Authorizer {
  const allows: Authorizer['allows'] = (resource, permission, name = NO_NAME) =>
    resource === 'agent' ? localName(name) === localName(node) : resource === 'node' && permission === 'read';
  return {
    id,
    isUnlimited: false,
    allows,
    allowsAll: (resource, permission) => resource === 'node' && permission === 'read',
    allowsAny: (resource, permission) => resource === 'agent' || allows(resource, permission),
    allowsKeyTree: () => false,
    explain: ({ resource, permission, name }) => ({ isAllowed: allows(resource, permission, name) }),
  };
}
