import { computed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { useAnswer } from '../../../live/answers';
import { services } from '../../../live/tables';
import { Moment, SinceClock } from '../../../parts/time';
import { decidingCheck, overrideKindOf, type Check, type Instance } from '../instance';
import { failingSince, WEEK } from '../timeline/timeline';

/** A failure keeps its beginning, and a change of health asks again at once. */
const EVERY_MS = 60_000;

/** Follows the text of an instance's checks: since when it fails, or when its drain ends. Nothing if that is not known. */
export function StateTime({ instance }: { readonly instance: Instance }) {
  const check = decidingCheck(instance);
  if (!check) return null;
  return overrideKindOf(check) ? (
    <DrainEnd check={check} />
  ) : (
    <Since service={instance.Service.Service} check={check} />
  );
}

function Since({ service, check }: { readonly service: string; readonly check: Check }) {
  const follows = useMemo(() => computed(() => healthOf(service)), [service]);
  const asked = { service, span: WEEK };
  const { data } = useAnswer('GET /v1/health/timeline/service/{service}', asked, { everyMs: EVERY_MS, follows }).value;
  const sinceMs = data && failingSince(data, check);
  return sinceMs === undefined ? null : (
    <span class="quiet">
      {' '}
      <SinceClock at={sinceMs} />
    </span>
  );
}

function healthOf(service: string): string {
  void services.version.value;
  const { Instances, Reason } = services.get(service)?.value ?? {};
  return JSON.stringify([Instances, Reason?.Node, Reason?.CheckID]);
}

/** Nothing for maintenance, and for a drain without an end. */
export function DrainEnd({ check }: { readonly check: Check }) {
  const asked = overrideKindOf(check) === 'drain' ? { node: check.Node } : undefined;
  const overrides = useAnswer('GET /v1/catalog/overrides/{node}', asked).value.data;
  const end = overrides?.find(({ ServiceID }) => ServiceID === check.ServiceID)?.DrainUntil;
  return end ? (
    <span class="quiet">
      {' '}
      until <Moment at={end} />
    </span>
  ) : null;
}
