import { parseAddress } from '@tribune/agent-client/address';
import { CommandError, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';
import { DEFAULT_PORTS, isOpen } from '../../network/open-ports';
import { command } from '../command';

/** More connections at once could exhaust the open files of the process. */
const CONNECTIONS_MAX = 100;

export const troubleshootPorts = command({
  usage: 'troubleshoot ports [options]',
  about: `  Checks ports for TCP connectivity. Add the -ports flag to check specific ports
  or omit it to check the default ports.

      $ tribune troubleshoot ports -host localhost
      $ tribune troubleshoot ports -host localhost -ports 1023,1024

  The host can also be given in the environment variable TRIBUNE_HTTP_ADDR or
  CONSUL_HTTP_ADDR.`,
  api: 'none',
  flags: {
    host: text('The host of the agent. Defaults to that of TRIBUNE_HTTP_ADDR or CONSUL_HTTP_ADDR.'),
    ports: text('Custom ports to troubleshoot'),
  },
  async run({ flags, terminal }) {
    const address = terminal.env['TRIBUNE_HTTP_ADDR'] || terminal.env['CONSUL_HTTP_ADDR'] || '';
    if (flags.host === '' && address === '')
      throw new CommandError('-host is required. or set environment variable CONSUL_HTTP_ADDR');
    const host = flags.host || (await withContext('Error', () => parseAddress(address, false).host));
    const ports = flags.ports === '' ? DEFAULT_PORTS : flags.ports.split(',');
    const check = async (port: string): Promise<void> => {
      const state = (await isOpen(host, port)) ? 'is open' : 'is closed, unreachable, or the connection timed out';
      terminal.print(`TCP: Port ${port} on ${host} ${state}.`);
    };
    for (let at = 0; at < ports.length; at += CONNECTIONS_MAX)
      await Promise.all(ports.slice(at, at + CONNECTIONS_MAX).map(check));
    return 0;
  },
});
