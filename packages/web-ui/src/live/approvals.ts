import { useAnswer } from './answers';

const EVERY_MS = 10_000;

/** How many proposals wait for a second token, of those that the token may read. */
export function useWaitingCount(): number {
  const { data = [] } = useAnswer('GET /v1/key-changes', {}, { everyMs: EVERY_MS }).value;
  return data.filter(({ State }) => State === 'waiting').length;
}
