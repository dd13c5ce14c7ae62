import { casOf, equalsIn } from '../../api/original';
import { call } from '../../api/request';
import type { Namespace } from './namespace';

const contentOf = ({ Description, ACLs, Meta, Quota }: Namespace) => [Description, ACLs, Meta, Quota];

/** Returns `cas` for a namespace on the screen. */
export const indexOfSeen = (seen: Namespace): Promise<number> =>
  casOf(seen.ModifyIndex ?? 0, {
    noun: 'namespace',
    read: (dc) => call('GET /v1/namespace/{name}', { name: seen.Name, dc }),
    isSeen: equalsIn(contentOf, seen),
  });
