#!/usr/bin/env node
// The command of a clone, under its released path.
import '../npm/sealpost.mjs';
