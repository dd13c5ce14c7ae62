import { initialConfiguration, SkippedLogin, storedConfiguration, storedRoots, tryAuthority } from '@tribune/authority';
import { loginFilesOf, vaultSettings, type AuthorityConfiguration } from '@tribune/model';
import { messageOf, systemClock, systemRandom } from '@tribune/platform';
import type { View } from '@tribune/state-store';
import { rightsOf } from '../host/user-rights';
import type { ConfigInspection } from './inspect-config';
import { findingsOf, used, type Findings } from './packaged-service';

const NONE: Findings = { problems: [], warnings: [] };

/** Tries the CA of a primary datacenter from this machine, as the first leader will use it. `user` will run the server. */
export async function inspectAuthority(
  view: Pick<View, 'tables'>,
  agent: ConfigInspection['agent'],
  user: string,
): Promise<Findings> {
  const initial = initialConfiguration(agent?.certificateAuthority ?? {});
  const { configuration } = storedConfiguration(view, initial);
  const name = `the CA provider ${configuration.provider}`;
  const isRemote = configuration.provider !== 'consul';
  if (isRemote && agent?.isServer === false)
    return { ...NONE, warnings: [`${name} was not tried: run this command on a server, too`] };
  const clusterId = storedRoots(view).find(({ isActive }) => isActive)?.clusterId;
  const skipped: string[] = [];
  try {
    await tryAuthority(configuration, clusterId, {
      clock: systemClock,
      random: systemRandom,
      initial,
      mayCreate: false,
      sparesSecrets: true,
    });
  } catch (error) {
    const hint = isRemote && !agent ? " (run this command on a server, with that server's configuration files)" : '';
    if (error instanceof SkippedLogin) skipped.push(`${name} has signed no trial certificate: ${error.message}`);
    else return { ...NONE, problems: [`${name} would issue no certificates: ${messageOf(error)}${hint}`] };
  }
  const files = used('read', name, ...filesOf(configuration));
  const { problems, warnings } = files.length === 0 ? NONE : findingsOf(files, user, rightsOf(user));
  return { problems, warnings: [...skipped, ...warnings] };
}

function filesOf({ provider, config }: AuthorityConfiguration): readonly string[] {
  if (provider !== 'vault') return [];
  const { tls, login } = vaultSettings(config);
  return [...Object.values(tls), ...loginFilesOf(login).values()];
}
