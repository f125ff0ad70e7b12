/** One shop in three stacks. `orders` gives way in each: it holds a connection while `pricing` charges a card. */
import { anyOf } from '../../balancing/cases.ts';
import type { Random } from '../../suite.ts';

/**
 * Express with a pool of pg; Flask on gunicorn's threads with a pool of SQLAlchemy; Flask on gunicorn's sync workers,
 * which are processes that take one request each.
 */
const STACKS = ['Express', 'Flask, threads', 'Flask, sync workers'] as const;

/** `size` is that of the pool of `orders`, or the number of its sync workers. */
export type Shop = { readonly stack: (typeof STACKS)[number]; readonly size: number };

export const generateShop = (random: Random): Shop => ({ stack: anyOf(random, STACKS), size: 3 + random(3) });

/** Of each Flask service that has threads. They never run out. */
export const THREADS = 64;

/** Shares of the load at which the real shop saturates. The first and the last are downloaded from Jaeger. */
export const LOADS = [0.3, 0.7, 0.85] as const;

/** The setting of the model that stands for `size`. */
export const limitOf = ({ stack }: Shop): string =>
  stack === 'Flask, sync workers' ? 'orders.workers' : 'orders.pool';
