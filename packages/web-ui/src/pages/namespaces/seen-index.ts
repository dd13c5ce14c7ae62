import { conflict } from '../../api/problem';
import { call } from '../../api/request';
import { settings } from '../../settings';
import { datacenter } from '../../shell/router';
import type { Namespace } from './namespace';

const contentOf = ({ Description, ACLs, Meta, Quota }: Namespace): string =>
  JSON.stringify([Description, ACLs, Meta, Quota]);

/** Returns `cas` for a namespace on the screen. The primary datacenter writes it, and the copy of another one has its own index. */
export async function indexOfSeen(seen: Namespace): Promise<Namespace['ModifyIndex']> {
  const dc = settings.primaryDatacenter;
  if (datacenter.peek() === dc) return seen.ModifyIndex;
  const original = await call('GET /v1/namespace/{name}', { name: seen.Name, dc });
  if (contentOf(original) !== contentOf(seen)) throw conflict('Somebody else has changed this namespace meanwhile.');
  return original.ModifyIndex;
}
