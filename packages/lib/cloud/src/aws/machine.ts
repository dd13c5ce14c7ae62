/** What AWS tells the instance or container that this process runs in. */
import { askMetadata, requireMetadata } from '../remote/metadata';
import { jsonOf, type Environment } from '../remote/request';

const CONTAINER_SERVICE = 'http://169.254.170.2';
const INSTANCE_SERVICE = { IPv4: 'http://169.254.169.254', IPv6: 'http://[fd00:ec2::254]' };

/** Throws if the instance's metadata service may not be asked. */
export function requireInstance(env: Environment): void {
  if (env['AWS_EC2_METADATA_DISABLED']?.toLowerCase() === 'true') throw new Error('AWS_EC2_METADATA_DISABLED is true');
  requireMetadata(env['AWS_EC2_METADATA_SERVICE_ENDPOINT']);
}

/** Returns the region of the ECS task or EC2 instance. */
export async function machineRegion(env: Environment): Promise<string | undefined> {
  const task = env['ECS_CONTAINER_METADATA_URI_V4'];
  if (task) {
    const text = await askMetadata({ usual: CONTAINER_SERVICE, override: task, path: '/task' });
    return jsonOf<{ TaskARN?: string }>(text, "the task's metadata").TaskARN?.split(':')[3];
  }
  const ask = await instanceSession(env);
  const text = await ask('/latest/dynamic/instance-identity/document');
  return jsonOf<{ region?: string }>(text, "the instance's identity document").region;
}

/** The service has no sessions, or its response did not arrive: a container can be beyond the instance's hop limit. */
const lacksSessions = ({ status, isSilent }: { readonly status?: number; readonly isSilent?: boolean }): boolean =>
  isSilent === true || [403, 404, 405].includes(status ?? 0);

/** Opens a session of IMDSv2, and returns what sends requests within it. As AWS's SDKs do, it falls back to IMDSv1. */
async function instanceSession(env: Environment): Promise<(path: string) => Promise<string>> {
  requireInstance(env);
  const isV6 = env['AWS_EC2_METADATA_SERVICE_ENDPOINT_MODE']?.toLowerCase() === 'ipv6';
  const service = {
    usual: INSTANCE_SERVICE[isV6 ? 'IPv6' : 'IPv4'],
    override: env['AWS_EC2_METADATA_SERVICE_ENDPOINT'],
  };
  const lifetime = { 'x-aws-ec2-metadata-token-ttl-seconds': '60', 'content-length': '0' };
  const allowsV1 = env['AWS_EC2_METADATA_V1_DISABLED']?.toLowerCase() !== 'true';
  const headers = await askMetadata({ ...service, method: 'PUT', path: '/latest/api/token', headers: lifetime }).then(
    (token) => ({ 'x-aws-ec2-metadata-token': token }),
    (error: Error) => (allowsV1 && lacksSessions(error as object) ? {} : Promise.reject(error)),
  );
  return (path) => askMetadata({ ...service, path, headers });
}
