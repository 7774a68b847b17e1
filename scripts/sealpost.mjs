#!/usr/bin/env node
// Runs the `sealpost` command in a clone of the repository.
import '../npm/sealpost.mjs';
