import { useAnswer } from '../../../live/answers';
import { seesAll } from '../../../live/permissions';
import { Health } from '../../../parts/health';
import { counted } from '../../../parts/number';
import { stateOf } from '../instance';
import type { Target } from './chain';

const EVERY_MS = 5_000;

/** Counts the healthy instances of a subset in this datacenter. As in the mesh, the filter applies to the proxies. */
export function SubsetHealth({ target: { Service: service, Subset } }: { readonly target: Target }) {
  const query = { service, filter: Subset.Filter || undefined };
  const proxies = useAnswer('GET /v1/health/connect/{service}', query, { everyMs: EVERY_MS }).value.data;
  const isEmpty = proxies?.length === 0;
  const plain = useAnswer('GET /v1/health/service/{service}', isEmpty ? query : undefined, { everyMs: EVERY_MS }).value
    .data;
  if (!proxies || (isEmpty && !plain)) return null;
  if (isEmpty && !seesAll()) return <small>Your token sees no instance of this subset.</small>;
  const usable = Subset.OnlyPassing ? ['passing'] : ['passing', 'warning'];
  const healthy = proxies.filter((one) => usable.includes(stateOf(one))).length;
  const text = !isEmpty
    ? `${healthy} of ${counted(proxies.length, 'instance')} in the mesh healthy`
    : plain!.length === 0
      ? 'This subset has no instance.'
      : `This subset has no instance in the mesh: the filter matches ${counted(plain!.length, 'instance')}, but no proxy.`;
  return (
    <span>
      <Health state={healthy === 0 ? 'critical' : healthy < proxies.length ? 'warning' : 'passing'} /> {text}
    </span>
  );
}
