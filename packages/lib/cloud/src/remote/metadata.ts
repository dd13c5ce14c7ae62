import { CLOUD_METADATA_VARIABLE } from '@tribune/platform/metadata-variable';
import { askRemote, textOf, type RemoteRequest } from './request';

export interface MetadataRequest extends Pick<RemoteRequest, 'method' | 'headers'> {
  /** The cloud's own address of the service, such as `http://169.254.169.254`. */
  readonly usual: string;
  /** The address that the environment sets instead. */
  readonly override: string | undefined;
  readonly path: string;
}

/** Outside of its cloud nothing responds at the usual address, so the wait is short. */
export const METADATA_SILENCE_MS = 2_000;

/** Throws if a cloud's own address may not be asked, and the environment sets no other. */
export function requireMetadata(override: string | undefined): void {
  if (!override && process.env[CLOUD_METADATA_VARIABLE] === 'off') throw new Error(`${CLOUD_METADATA_VARIABLE} is off`);
}

/** Asks the metadata service of the machine or container, never through a proxy. */
export async function askMetadata({ usual, override, path, ...request }: MetadataRequest): Promise<string> {
  requireMetadata(override);
  const base = (override || usual).replace(/\/+$/, '');
  const url = new URL(`${/^https?:\/\//.test(base) ? base : `http://${base}`}${path}`);
  return textOf(await askRemote({ ...request, url, silenceMs: METADATA_SILENCE_MS, isDirect: true }));
}
