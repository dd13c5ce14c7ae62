import type { ValueOf } from '@tribune/http-api';
import { readable } from '@tribune/tenancy';
import { reference, type Reference, type status } from '../settings/resource';

export type Status = ValueOf<typeof status>;
type Condition = NonNullable<Status['Conditions']>[number];

/** In Consul's words, which tools compare. */
export type Finding = readonly [type: string, status: 'True' | 'False', reason: string, message: string];

/** What is known about an entry: one finding of each type for the entry, and for each part of it. */
export class Findings {
  private readonly byPlace = new Map<string, Condition>();

  /** Replaces an earlier finding of the same type about the same resource. */
  set([Type, Status, Reason, Message]: Finding, Resource: Reference = reference.zero): void {
    const place = [Type, Resource.Kind, Resource.Name, Resource.SectionName].join('\0');
    this.byPlace.set(place, { Type, Status, Reason, Message: readable(Message), Resource, LastTransitionTime: null });
  }

  /** Findings that were made before keep their time. */
  status(previous: Status, now: string): Status {
    const before = new Map((previous.Conditions ?? []).map((one) => [contentOf(one), one.LastTransitionTime] as const));
    const places = [...this.byPlace.keys()].sort();
    return {
      Conditions: places.map((place) => {
        const found = this.byPlace.get(place)!;
        return { ...found, LastTransitionTime: before.get(contentOf(found)) ?? now };
      }),
    };
  }
}

const contentOf = ({ Type, Status, Reason, Message, Resource }: Condition): string =>
  JSON.stringify([Type, Status, Reason, Message, Resource?.Kind, Resource?.Name, Resource?.SectionName]);
