#!/usr/bin/env node
// The command `netsplit`. An installed package includes its build; a checkout has a script that rebuilds it.
import { existsSync } from 'node:fs';

const rebuild = new URL('../dev/tools/rebuild.js', import.meta.url);
if (existsSync(rebuild)) await import(rebuild.href);
await import(new URL('../../build/netsplit.js', import.meta.url).href);
