import { href } from '../../shell/router';
import type { Query } from './query';

/** @param name what a template is asked for */
export const queryHref = ({ ID }: Query, name = ''): string =>
  href('queries', ID!) + (name && `?${new URLSearchParams({ name })}`);
