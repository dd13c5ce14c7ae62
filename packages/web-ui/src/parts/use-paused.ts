import { useLayoutEffect, useState } from 'preact/hooks';

const PAUSE_MS = 150;

/** Returns the text as it was when the user last paused in typing it. */
export function usePaused(text: string): string {
  const [paused, setPaused] = useState(text);
  useLayoutEffect(() => {
    const timer = setTimeout(() => setPaused(text), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return paused;
}
