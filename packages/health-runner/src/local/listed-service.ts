import { localInstance, type Weights } from '@tribune/model';
import type { LocalService } from '@tribune/protocol';
import type { LocalServiceRecord } from './local-records';

const listed = new WeakMap<LocalServiceRecord['service'], LocalService['service']>();

/** Returns the same object while the definition and the weights are the same, so that the API can reuse its JSON. */
export function listedService(service: LocalServiceRecord['service'], weights: Weights): LocalService['service'] {
  const known = listed.get(service);
  if (known?.weights === weights) return known;
  const instance = { ...localInstance(service), weights };
  listed.set(service, instance);
  return instance;
}
