import type { HttpClient } from '@tribune/agent-client/http-client';
import { z } from 'zod';
import type { Reply } from './reply';

/** What an assistant can do. */
export interface Tool {
  readonly name: string;
  readonly title: string;
  readonly about: string;
  readonly input: z.ZodObject;
  /** The permission that it needs; undefined: it changes nothing. */
  readonly changes?: Change;
  /** `input` is what the schema lets through. */
  run(input: never, client: HttpClient): Promise<Reply>;
}

/** What the user of an assistant can allow it to change. */
export const CHANGES = ['drain', 'weight', 'undo'] as const;
export type Change = (typeof CHANGES)[number];

interface Described<Shape extends z.ZodRawShape> extends Omit<Tool, 'input' | 'run'> {
  readonly input: Shape;
  run(input: z.output<z.ZodObject<Shape>>, client: HttpClient): Promise<Reply>;
}

/** Infers the type of the input. Unknown members are refused. */
export const tool = <Shape extends z.ZodRawShape>(one: Described<Shape>): Tool => ({
  ...one,
  input: z.strictObject(one.input),
  run: (input, client) => one.run(input, client),
});

/** A name as users write it. */
export const name = (about: string): z.ZodString => z.string().min(1).max(256).describe(about);
