import { HttpClient } from '@tribune/agent-client/http-client';
import { readSettings } from '@tribune/agent-client/settings';
import { messageOf } from '@tribune/platform/coded-error';
import { joinHostPort } from '@tribune/platform/dial-error';
import { CommandError } from '../../errors/command-error';
import { text, type Flag } from '../../flags/flag';
import { ipAddressOf, splitAddress } from '../../network/address';
import type { Terminal } from '../../terminal/terminal';

const DEFAULT_ADDRESS = 'localhost:19000';
const NOT_FOUND = 404;

export const adminFlag: Record<'envoy-admin-endpoint', Flag<string>> = {
  'envoy-admin-endpoint': text(
    "The address:port that envoy's admin endpoint is on. This can also be specified via the ENVOY_ADMIN_ENDPOINT environment variable. The default value is localhost:19000.",
  ),
};

/** The admin interface of an Envoy. */
export class EnvoyAdmin {
  private constructor(private readonly client: HttpClient) {}

  static async at(given: string, { env }: Terminal): Promise<EnvoyAdmin> {
    const endpoint = given || env['ENVOY_ADMIN_ENDPOINT'] || DEFAULT_ADDRESS;
    const address = splitAddress(endpoint);
    if (!address)
      throw new CommandError(`Invalid Envoy Admin endpoint: ${JSON.stringify(endpoint)} is not address:port`);
    const ip = await ipAddressOf(address.host || '127.0.0.1', 'envoy admin endpoint').catch((error: unknown) => {
      throw new CommandError(`${messageOf(error)}\nPlease make sure Envoy's Admin API is enabled.`);
    });
    // Nothing that is meant for an agent.
    return new EnvoyAdmin(
      new HttpClient(readSettings({ 'http-addr': `http://${joinHostPort(ip, address.port)}` }, {})),
    );
  }

  async json<T>(path: string, query: Readonly<Record<string, string>> = {}): Promise<T> {
    const { status, body } = await this.client.request({ method: 'GET', path, query, accepts: [NOT_FOUND] });
    if (status === NOT_FOUND) throw new Error('ErrBackendNotMounted');
    return JSON.parse(body.toString()) as T;
  }
}
