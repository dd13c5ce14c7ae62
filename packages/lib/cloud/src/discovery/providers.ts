import { aws } from '../providers/aws';
import { azure } from '../providers/azure';
import { digitalocean } from '../providers/digitalocean';
import { gce } from '../providers/gce';
import { k8s } from '../providers/k8s';
import { srv } from '../providers/srv';
import type { Provider } from './provider';

export const PROVIDERS: ReadonlyMap<string, Provider> = new Map(
  Object.entries({ aws, azure, digitalocean, gce, k8s, srv }),
);
