#!/usr/bin/env node
// The command `netsplit`. An installed package brings its build along; a checkout has a script that brings it up to date.
import { existsSync } from 'node:fs';

const rebuild = new URL('../dev/tools/rebuild.js', import.meta.url);
if (existsSync(rebuild)) await import(rebuild.href);
await import(new URL('../../build/netsplit.js', import.meta.url).href);
