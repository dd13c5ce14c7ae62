import type { AnswerTo } from '../api/request';
import type { Shape } from '../parts/health';
import { useAnswer } from './answers';

const EVERY_MS = 5_000;

export type ComponentRow = AnswerTo<'GET /v1/operator/components'>[number];

const SHAPES: Readonly<Record<ComponentRow['State'], Shape>> = {
  ready: 'passing',
  running: 'passing',
  'not-ready': 'warning',
  detached: 'warning',
  missing: 'critical',
  unknown: 'waiting',
};

export const shapeOf = ({ State }: ComponentRow): Shape => SHAPES[State];

/** The components that run as separate programs. There are none for combined agents, and for a token without `operator:read`. */
export const useComponents = (node?: string): readonly ComponentRow[] =>
  useAnswer('GET /v1/operator/components', { node }, { everyMs: EVERY_MS }).value.data ?? [];
