import { useEffect, useState } from 'preact/hooks';
import { call } from '../../api/request';
import { several } from '../../api/several';
import type { ServiceRow } from '../../live/rows';
import { settings } from '../../settings';
import { tenant } from '../../shell/router';
import type { TopologyRow } from '../service/topology/neighbours';

/** More are no single failure. */
const ASKED_MAX = 12;

/** What services call, by their name: of those whose proxies name it. */
export function useUpstreams(rows: readonly ServiceRow[]): ReadonlyMap<string, readonly string[]> {
  const [known, setKnown] = useState<ReadonlyMap<string, readonly string[]>>(new Map());
  const own = rows.filter(({ Namespace }) => !settings.tenants || Namespace === tenant.value.namespace);
  const asked = own.length < 2 || !settings.connect ? [] : own.slice(0, ASKED_MAX);
  const names = JSON.stringify(asked.map(({ Name }) => Name));
  useEffect(() => {
    let isWanted = true;
    void several(asked, upstreamsOf).then((found) => isWanted && setKnown(new Map(found)));
    return () => (isWanted = false);
  }, [names]);
  return known;
}

async function upstreamsOf({ Name, Kind = '' }: ServiceRow): Promise<readonly [string, readonly string[]]> {
  const answer = call('GET /v1/internal/ui/service-topology/{service}', { service: Name, kind: Kind });
  // Without them, causes are only less complete.
  const { Upstreams } = await answer.catch(() => ({ Upstreams: [] }));
  const isRegistered = ({ Source }: TopologyRow): boolean => Source === 'proxy-registration';
  return [Name, (Upstreams ?? []).filter(isRegistered).map((one) => one.Name)];
}
