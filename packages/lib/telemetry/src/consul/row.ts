import type { ConsulMetric, Labels } from '../series';

export type Extra = Omit<ConsulMetric, 'type' | 'name' | 'from' | 'help'>;
type Row = (name: string, from: string, help: string, extra?: Extra) => ConsulMetric;

const row =
  (type: ConsulMetric['type']): Row =>
  (name, from, help, extra = {}) => ({ type, name, from, help, ...extra });
export const [gauge, counter, sample] = [row('gauge'), row('counter'), row('sample')];

export const DATACENTER = { own: 'datacenter' } as const;
export const NODE = { own: 'node' } as const;
export const of = (where: Labels, extra: Extra = {}): Extra => ({ ...extra, where });
