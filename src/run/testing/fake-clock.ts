import type { AnimationClock } from '../playback/playback.ts';

/** An animation clock whose frames the test triggers. */
export class FakeClock implements AnimationClock {
  time = 0;
  private tick: ((now: number) => void) | null = null;

  now(): number {
    return this.time;
  }

  request(tick: (now: number) => void): number {
    this.tick = tick;
    return 1;
  }

  cancel(): void {
    this.tick = null;
  }

  get waiting(): boolean {
    return this.tick !== null;
  }

  /** Advances the clock by `milliseconds`, in frames of 16 ms. */
  run(milliseconds: number): void {
    const end = this.time + milliseconds;
    while (this.time < end) {
      this.time = Math.min(end, this.time + 16);
      const { tick } = this;
      this.tick = null;
      tick?.(this.time);
    }
  }
}

/** An animation clock whose frames fire automatically. */
export function runningClock(): AnimationClock {
  let time = 0;
  const timers: ReturnType<typeof setTimeout>[] = [];
  return {
    now: () => time,
    request: (tick) => timers.push(setTimeout(() => tick((time += 16)))),
    cancel: (handle) => clearTimeout(timers[handle - 1]),
  };
}
