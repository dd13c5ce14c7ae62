import type { AgentConfig } from '@tribune/config';
import { childEnvironment } from '../host/child-environment';

/** TRIBUNE_ variables are options of the agent; the process gets its own. Secrets are never arguments, which everybody on the machine can read. */
export function xdsEnvironment({ accessControl }: AgentConfig, serviceSecret: string): NodeJS.ProcessEnv {
  const others = childEnvironment();
  if (!accessControl.isEnabled) return others;
  return {
    ...others,
    TRIBUNE_SERVICE_TOKEN: serviceSecret,
    TRIBUNE_ACL_DEFAULT_POLICY: accessControl.defaultPolicy,
    TRIBUNE_ACL_ENABLE_KEY_LIST_POLICY: String(accessControl.enableKeyListPolicy),
    TRIBUNE_ACL_ENABLE_SERVICE_ENVOY_OVERRIDES: String(accessControl.servicesConfigureEnvoy),
  };
}
