import { useEffect, useRef, useState } from 'preact/hooks';

export const READINGS_KEPT = 60;

/** What follows from each two readings, the newest last. The same object is the same reading. */
export function useReadings<Reading extends object>(
  reading: Reading | undefined,
  numberOf: (before: Reading | undefined, now: Reading, seconds: number) => number | undefined,
): readonly number[] {
  const last = useRef<{ readonly reading?: Reading; readonly atMs: number }>({ atMs: 0 });
  const [values, setValues] = useState<readonly number[]>([]);
  useEffect(() => {
    const atMs = performance.now();
    const value = reading && numberOf(last.current.reading, reading, (atMs - last.current.atMs) / 1_000);
    last.current = { reading, atMs };
    if (value !== undefined) setValues((all) => [...all, value].slice(-READINGS_KEPT));
  }, [reading]);
  return values;
}
