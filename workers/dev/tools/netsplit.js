#!/usr/bin/env node
// Release 0.3.0 had its `bin` at this path, and scripts may name it.
await import('../../cli/netsplit.js');
