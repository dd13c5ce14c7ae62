import { gzipSync } from 'node:zlib';
import { Function as NamedFunction, Line, Location, Profile, Sample, StringTable, ValueType } from 'pprof-format';

export interface Frame {
  readonly functionName: string;
  readonly url: string;
  /** From 0. */
  readonly lineNumber: number;
}

export interface StackSample {
  /** The innermost call first. */
  readonly stack: readonly Frame[];
  /** One for each type of the profile. */
  readonly values: readonly number[];
}

export interface ProfileContent {
  /** `['cpu', 'nanoseconds']` */
  readonly types: readonly (readonly [name: string, unit: string])[];
  readonly samples: Iterable<StackSample>;
  readonly durationNs?: number;
}

/** Packs a profile into the format of Go's `pprof`, which `go tool pprof` and many viewers read. */
export function encodeProfile({ types, samples, durationNs = 0 }: ProfileContent): Buffer {
  const strings = new StringTable();
  const places = new Places(strings);
  const profile = new Profile({
    sampleType: types.map(([type, unit]) => new ValueType({ type: strings.dedup(type), unit: strings.dedup(unit) })),
    sample: Array.from(
      samples,
      ({ stack, values }) => new Sample({ locationId: stack.map((frame) => places.idOf(frame)), value: [...values] }),
    ),
    location: places.locations,
    function: places.functions,
    stringTable: strings,
    durationNanos: durationNs,
  });
  return gzipSync(profile.encode());
}

/** Functions and their places in the code, each once. */
class Places {
  readonly locations: Location[] = [];
  readonly functions: NamedFunction[] = [];
  private readonly ids = new Map<string, number>();

  constructor(private readonly strings: StringTable) {}

  idOf({ functionName, url, lineNumber }: Frame): number {
    const key = `${functionName}\0${url}\0${lineNumber}`;
    const known = this.ids.get(key);
    if (known !== undefined) return known;
    const id = this.ids.size + 1;
    const name = this.strings.dedup(functionName || '(anonymous)');
    const startLine = lineNumber + 1;
    const filename = this.strings.dedup(url);
    this.functions.push(new NamedFunction({ id, name, systemName: name, filename, startLine }));
    this.locations.push(new Location({ id, line: [new Line({ functionId: id, line: startLine })] }));
    this.ids.set(key, id);
    return id;
  }
}
