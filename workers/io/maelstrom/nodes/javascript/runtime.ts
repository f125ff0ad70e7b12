/** The source that runs in the sandbox before a program: the subset of Node that Maelstrom nodes use. */
/* oxlint-disable import/default, import/no-named-as-default -- Vite gives the files' texts */
import base64 from 'base64-js/index.js?raw';
import buffer from 'buffer/index.js?raw';
import events from 'events/events.js?raw';
import ieee754 from 'ieee754/index.js?raw';
import { toCommonJs } from '../../../code/compile.ts';
import assert from './guest/assert.ts?raw';
import builtins from './guest/builtins.ts?raw';
import bytes from './guest/bytes.ts?raw';
import crypto from './guest/crypto.ts?raw';
import failure from './guest/failure.ts?raw';
import globals from './guest/globals.ts?raw';
import inspect from './guest/inspect.ts?raw';
import loader from './guest/loader.ts?raw';
import main from './guest/main.ts?raw';
import process from './guest/process.ts?raw';
import stdio from './guest/stdio.ts?raw';
import timers from './guest/timers.ts?raw';

const packages = { 'base64-js': base64, buffer, events, ieee754 };
const own = { assert, builtins, bytes, crypto, failure, globals, inspect, loader, main, process, stdio, timers };

/** The functions of `Host` in guest/host.ts, in the order in which the runtime takes them. */
export const HOST_FUNCTIONS = ['stdout', 'stderr', 'fail', 'hash'] as const;

/** Sucrase calls an imported function through `call`, which in QuickJS is a second call. None here reads its `this`. */
const withPlainCalls = (body: string): string => body.replaceAll('.call(void 0, ', '(');

/** A function from the host's functions to a function that gives the exports of guest/main.ts by name. */
export function runtimeText(): string {
  const modules = [
    ...Object.entries(packages),
    ...Object.entries(own).map(([name, text]) => [`./${name}.ts`, withPlainCalls(toCommonJs(text, name))]),
  ];
  return `(${HOST_FUNCTIONS.join()}) => {
    const bodies = { ${modules.map(([name, body]) => `'${name}'(exports, module) {${body}\n}`).join()} };
    const host = { ${HOST_FUNCTIONS.join()} };
    const loaded = { './host.ts': { exports: { host, library: require } } };
    function require(name) {
      if (!loaded[name]) bodies[name]((loaded[name] = { exports: {} }).exports, loaded[name]);
      return loaded[name].exports;
    }
    const main = require('./main.ts');
    return (name) => main[name];
  }`;
}
