import { messageOf } from '@tribune/platform/coded-error';
import {
  askSigned,
  configuredRegion,
  endpointFrom,
  environmentOf,
  findCredentials,
  machineRegion,
  preferredEndpoint,
} from '../aws';
import { missing, notAmong, type Provider } from '../discovery/provider';
import type { Arguments } from '../discovery/query';
import { textOf, type Environment } from '../remote';
import { ADDRESS_TYPES, instanceAddresses, type AwsApi } from './aws-ec2';
import { taskAddresses } from './aws-ecs';

/** Finds EC2 instances or ECS tasks with a tag. */
export const aws: Provider = {
  names: [
    ...'region tag_key tag_value addr_type service ecs_cluster ecs_family endpoint'.split(' '),
    ...'access_key_id secret_access_key session_token'.split(' '),
  ],
  problem: (given) => missing(given, 'tag_key', 'tag_value'),
  warnings: (given) =>
    Object.entries(choicesOf(given)).flatMap(([name, choices]) => {
      const problem = notAmong(given, name, choices);
      return problem === undefined ? [] : [`${problem}: ${choices[0]} is used`];
    }),
  async find(given, env) {
    const chosen = (name: 'service' | 'addr_type'): string => {
      const choices = choicesOf(given)[name];
      return choices.find((one) => one === given[name]) ?? choices[0]!;
    };
    const service = chosen('service');
    const api = await apiOf(service, given, env);
    return (service === 'ecs' ? taskAddresses : instanceAddresses)(api, { ...given, addr_type: chosen('addr_type') });
  },
};

/** As in Consul, the first choice replaces any other value. */
const choicesOf = (given: Arguments): Readonly<Record<'service' | 'addr_type', readonly string[]>> => ({
  service: ['ec2', 'ecs'],
  addr_type: given['service'] === 'ecs' ? ['private_v4'] : ADDRESS_TYPES,
});

async function apiOf(service: string, given: Arguments, env: Environment): Promise<AwsApi> {
  const { access_key_id: accessKeyId = '', secret_access_key: secretAccessKey = '', session_token = '' } = given;
  const region = given['region'] || (await regionOf(env));
  const own = { accessKeyId, secretAccessKey, sessionToken: session_token };
  const { role } = environmentOf(env, 'tribune');
  const endpoint = role.endpoint || preferredEndpoint('sts', region, env);
  const credentials = await findCredentials({ role: { ...role, endpoint }, region, credentials: own }, env);
  const url = new URL(
    given['endpoint'] || endpointFrom(env, service.toUpperCase()) || preferredEndpoint(service, region, env),
  );
  return async (headers, body) => textOf(await askSigned({ url, headers, body }, credentials, { region, service }));
}

/** As in Consul, the machine's own region applies. The environment counts only where the machine has none. */
async function regionOf(env: Environment): Promise<string> {
  let reason = 'it names none';
  const own = await machineRegion(env).catch((error: unknown) => void (reason = messageOf(error)));
  const region = own || configuredRegion(env);
  if (region) return region;
  throw new Error(`the region is unknown: give region= (metadata service: ${reason})`);
}
