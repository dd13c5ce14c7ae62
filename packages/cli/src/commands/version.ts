import { BUILD, CONSUL_VERSION } from '@tribune/platform/version';
import { text } from '../flags/flag';
import { printJson } from '../json/exact-json';
import { command } from './command';
import { CommandError } from '../errors/command-error';

const RPC = { Default: 2, Min: 2, Max: 3 };
/** Programs that start an agent themselves use namespaces only if its version has this build metadata. */
const WITH_TENANTS = '+ent';

export const version = command({
  usage: 'version [options]',
  about: '  Prints the compatible Consul version and the version of Tribune.',
  api: 'none',
  flags: { format: text('Output format {pretty|json}', 'pretty') },
  async run({ flags, terminal }) {
    const consulVersion = CONSUL_VERSION + (terminal.env['TRIBUNE_TENANCY'] === '1' ? WITH_TENANTS : '');
    if (flags.format === 'json') terminal.write(asJson(consulVersion));
    else if (flags.format === 'pretty') terminal.print(asText(consulVersion));
    else throw new CommandError(`Unknown format: ${flags.format}`);
    return 0;
  },
});

const REVISION = BUILD.revision === '' ? '' : `Revision ${BUILD.revision}\n`;

/** Scripts take the Consul version from the first line, so nothing else stands there. */
const asText = (consulVersion: string): string => `Consul v${consulVersion}
Implementation Tribune v${BUILD.version}
${REVISION}Build Date ${BUILD.date}
Protocol ${RPC.Default} spoken by default, understands ${RPC.Min} to ${RPC.Max} (agent will automatically use protocol >${RPC.Default} when speaking to compatible agents)
`;

/** `Version` is Consul's: the test helper of Consul's Go SDK chooses the agent configuration by it. */
const asJson = (consulVersion: string): string =>
  `${printJson(
    {
      Version: consulVersion,
      Revision: BUILD.revision,
      Prerelease: '',
      BuildDate: BUILD.date,
      Implementation: { Name: 'Tribune', Version: BUILD.version },
      RPC,
    },
    '   ',
  )}\n`;
