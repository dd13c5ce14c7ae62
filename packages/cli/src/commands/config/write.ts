import { CommandError } from '../../errors/command-error';
import { toggle, uint } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { printJson, type JsonObject } from '../../json/exact-json';
import { command } from '../command';
import { readEntryFile } from './entry-file';
import { keyRuleWarning } from './key-rule-warning';

const KEY_RULES = 'key-rules';

export const casFlags = {
  cas: toggle(
    'Perform a Check-And-Set operation. Specifying this value also requires the -modify-index flag to be set. The default value is false.',
  ),
  'modify-index': uint(
    'Unsigned integer representing the ModifyIndex of the config entry. This is used in combination with the -cas flag.',
  ),
};

export const configWrite = command({
  usage: 'config write [options] <configuration>',
  about: `  Request a config entry to be created or updated. The configuration argument is
  either a file path or '-' to indicate that the config should be read from
  stdin. The data should be either in HCL or JSON form.

  Example (from file):

      $ tribune config write web.service.hcl

  Example (from stdin):

      $ tribune config write -`,
  api: 'server',
  flags: { ...casFlags, ...messageFlag, ...tenancyFlags },
  async run({ flags, args, terminal, client }) {
    const [path] = args;
    if (args.length !== 1 || path === undefined)
      throw new CommandError('Must provide exactly one positional argument to specify the config entry to write');
    const { kind, name, entry } = await readEntryFile(path, terminal.stdin);
    const query = { cas: flags.cas ? String(flags['modify-index']) : undefined };
    const isWritten = await client()
      .ask('PUT /v1/config', query, { body: printJson(entry) })
      .catch((error: Error) => {
        throw new CommandError(
          `Error writing config entry ${kind}/${name}: ${error.message}${adviceFor(name, error.message)}`,
        );
      });
    if (!isWritten) throw new CommandError(`Config entry not updated: ${kind}/${name}`);
    terminal.print(`Config entry written: ${kind}/${name}`);
    const keys = Object.entries(entry).find(([member]) => member.toLowerCase() === 'keys')?.[1];
    const warning = kind === KEY_RULES ? await keyRuleWarning(client(), String(keys)) : warningFor(kind, entry);
    if (warning !== undefined) terminal.printError(`WARNING: ${warning}`);
    return 0;
  },
});

/** Whether a refusal is about the discovery chain of another service, which then refers to this one. */
const isReferenced = (name: string, refusal: string): boolean =>
  (/discovery chain "([^"]+)"/.exec(refusal)?.[1] ?? name) !== name;

/** Consul gives this advice after every refusal. Here it follows only those for which it is true. */
const adviceFor = (name: string, refusal: string): string =>
  !isReferenced(name, refusal)
    ? ''
    : ` — The target config entry is referenced by gateway/router and cannot ` +
      `be modified or deleted until it is unreferenced. Check upstream configs (routers/gateways) referencing service ` +
      `'${name}' with \`tribune config list\` and \`tribune config read\`.`;

const LIST_PERMISSIVE = `\`tribune config list -kind service-defaults -filter 'MutualTLSMode = "permissive"'\``;

/** What is insecure about an entry that was written as asked. */
function warningFor(kind: string, entry: JsonObject): string | undefined {
  const isPermissive = entry['MutualTLSMode'] === 'permissive';
  if (kind === 'service-defaults' && isPermissive)
    return 'MutualTLSMode=permissive is insecure. Set to `strict` when your service no longer needs to accept non-mTLS traffic. Check `tcp.permissive_public_listener` metrics in Envoy for non-mTLS traffic. Refer to Consul documentation for more information.';
  if (kind === 'proxy-defaults' && isPermissive)
    return `MutualTLSMode=permissive is insecure. To keep your services secure, set MutualTLSMode to \`strict\` whenever possible and override with service-defaults only if necessary. To check which service-defaults are currently in permissive mode, run ${LIST_PERMISSIVE}.`;
  if (kind === 'mesh' && entry['AllowEnablingPermissiveMutualTLS'] === true)
    return `AllowEnablingPermissiveMutualTLS=true allows insecure MutualTLSMode=permissive configurations in the proxy-defaults and service-defaults config entries. You can set AllowEnablingPermissiveMutualTLS=false at any time to disallow additional permissive configurations. To list services in permissive mode, run ${LIST_PERMISSIVE}.`;
  return undefined;
}
