// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Fails unless flagd's provider can load and evaluate a file of flags. Usage: node verify-flags.mjs FILE
import { readFileSync } from 'node:fs';
import { MemoryStorage } from '@openfeature/flagd-core';

const knownKeys = ['state', 'variants', 'defaultVariant', 'targeting', 'metadata', 'description'];

// Returns the variants that a rule names. The provider looks a variant up only when a user reaches its branch.
function variantsOf(rule) {
  if (rule?.if) return rule.if.filter((_, i) => i % 2 || i === rule.if.length - 1).flatMap(variantsOf);
  if (rule?.fractional) return rule.fractional.filter(Array.isArray).flatMap(([variant]) => variantsOf(variant));
  return typeof rule === 'object' || rule === undefined ? [] : [String(rule)];
}

function refuse(name, reason) {
  console.error(`${name}: ${reason}`);
  process.exit(1);
}

const text = readFileSync(process.argv[2], 'utf8');
const storage = new MemoryStorage({ ...console, debug() {} });
try {
  storage.setConfigurations(text, true); // true also enforces flagd's schema.
} catch (error) {
  refuse('Invalid flags', (error.cause ?? error).message);
}
for (const [name, definition] of Object.entries(JSON.parse(text).flags)) {
  const flag = storage.getFlag(name);
  const result = flag.evaluate({ targetingKey: 'anyone' });
  if (result.errorCode) refuse(name, result.errorMessage);
  for (const key of Object.keys(definition)) if (!knownKeys.includes(key)) refuse(name, `Unknown key '${key}'`);
  for (const variant of variantsOf(definition.targeting))
    if (!flag.variants.has(variant)) refuse(name, `Unknown variant '${variant}'`);
}
