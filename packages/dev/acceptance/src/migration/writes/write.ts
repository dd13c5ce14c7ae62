import { seededRandom, type Random } from '@tribune/platform';
import { type Answer } from '@tribune/testkit';
import { MANAGEMENT, type Machine } from '../machine';

/** A request for either program. IDs and indexes differ between the two, so it has placeholders for them. */
export interface Write {
  readonly method: 'PUT' | 'POST' | 'DELETE';
  readonly path: string;
  readonly body?: unknown;
  /** The name under which {@link idOf} finds the ID in the response. */
  readonly saves?: string;
}

export const put = (path: string, body?: unknown, saves?: string): Write => ({ method: 'PUT', path, body, saves });
export const remove = (path: string): Write => ({ method: 'DELETE', path });

export const idOf = (name: string): string => `<id ${name}>`;

/** The choices of a generator. Names come from small sets, so that writes collide. */
export class Dice {
  private readonly random: Random;

  constructor(seed: number) {
    this.random = seededRandom(seed);
  }

  pick<const Choices extends readonly unknown[]>(...choices: Choices): Choices[number] {
    return choices[this.random.integer(choices.length)];
  }

  oneIn(count: number): boolean {
    return this.random.integer(count) === 0;
  }

  /** Returns the value in one of `count` cases. JSON leaves the member out in the others. */
  rarely<Value>(count: number, value: Value): Value | undefined {
    return this.oneIn(count) ? value : undefined;
  }

  /** Returns between one and `most` items. */
  some<Item>(most: number, make: () => Item): readonly Item[] {
    return Array.from({ length: 1 + this.random.integer(most) }, make);
  }

  name(prefix: string, count: number): string {
    return `${prefix}${this.random.integer(count)}`;
  }

  uuid(count: number): string {
    return `00000000-1111-2222-3333-${String(this.random.integer(count)).padStart(12, '0')}`;
  }

  service(): string {
    return this.name('service-', 7);
  }

  /** The condition of a check-and-set on the object at this path: mostly its current index. */
  index(path: string): string | number {
    return this.pick(`<index ${path}>`, `<index ${path}>`, 0, 1);
  }
}

const UNKNOWN_ID = '99999999-9999-9999-9999-999999999999';

/** Sends writes to one agent, and fills in their placeholders. */
export class Writer {
  private readonly ids = new Map<string, string>();

  constructor(private readonly machine: Machine) {}

  async send({ method, path, body, saves }: Write): Promise<Answer> {
    const text = body === undefined ? undefined : await this.filled(JSON.stringify(body));
    const answer = await this.request(method, await this.filled(path), text);
    if (saves !== undefined && answer.status === 200)
      this.ids.set(saves, (JSON.parse(answer.text) as { ID: string }).ID);
    return answer;
  }

  private async filled(given: string): Promise<string> {
    let text = given.replace(/<id ([^>]+)>/g, (_, name: string) => this.ids.get(name) ?? UNKNOWN_ID);
    for (const [placeholder, path] of text.matchAll(/"?<index ([^>]+)>"?/g)) {
      const found = /"ModifyIndex":\s*(\d+)/.exec((await this.request('GET', path!)).text);
      text = text.replace(placeholder, found?.[1] ?? '0');
    }
    return text;
  }

  private request(method: string, path: string, body?: string): Promise<Answer> {
    return this.machine.agent.http.send(method, path, body, { 'X-Consul-Token': MANAGEMENT });
  }
}
